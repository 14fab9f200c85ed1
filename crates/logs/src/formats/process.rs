//! Finds the service and the instance that recorded a span or an OpenTelemetry log record.
//! Exporters write these attributes as an object, as `key` and `value` objects, or as pairs.

use super::json_syntax::{Object, elements, text};
use super::lines::Fields;
use crate::instances::ATTRIBUTES;
use crate::limits::FIELDS_MAX;
use crate::words::prefix;
use std::rc::Rc;

/// The process that recorded a span or a log record.
#[derive(Clone)]
pub(super) struct Process {
    pub(super) service: String,
    /// The attributes that identify the instance of the service.
    pub(super) instance: Rc<Fields>,
}

impl Process {
    /// Cuts all texts short, because each span or record repeats them.
    pub(super) fn new(service: &str, attributes: &Fields) -> Process {
        let short = |name: &&str| {
            let value = find(attributes, name).filter(|it| !it.is_empty())?;
            Some((name.to_string(), prefix(&value).to_string()))
        };
        let instance = Rc::new(ATTRIBUTES.iter().filter_map(short).collect());
        Process { service: prefix(service).to_string(), instance }
    }

    /// Returns the process that the OpenTelemetry resource of `owner` describes. Flat exports name
    /// the service in `owner` itself, or among its attributes.
    pub(super) fn of(owner: &Object<'_>) -> Process {
        let resource = owner.raw("resource _resource resourceAttributes resource_attributes");
        let inner = Object::new(resource).raw("attributes _attributes _rawAttributes");
        let source = if inner.is_empty() { resource } else { inner };
        let all =
            if source.starts_with('{') { Object::new(source).flatten() } else { pairs(source) };
        let own = || {
            let name = owner.raw("service.name serviceName service_name service");
            name.starts_with('"').then(|| text(name).into_owned())
        };
        let service = find(&all, "service.name")
            .or_else(own)
            .or_else(|| find(&attributes(owner, "attributes tags"), "service.name"))
            .or_else(|| find(&all, "host.name"));
        Process::new(&service.unwrap_or_default(), &all)
    }
}

/// Returns the attributes in the first member of `object` that has one of `names`.
pub(super) fn attributes(object: &Object<'_>, names: &str) -> Fields {
    pairs(object.raw(names))
}

fn pairs(source: &str) -> Fields {
    let members = Object::new(source).0.into_iter();
    let members = members.map(|(name, value)| (name.into_owned(), text(value).into_owned()));
    let listed = elements(source).map(|item| {
        let (object, mut pair) = (Object::new(item), elements(item));
        let (key, value) =
            pair.next().zip(pair.next()).unwrap_or((object.raw("key"), object.raw("value")));
        (text(key).into_owned(), any_value(value))
    });
    members.chain(listed).take(FIELDS_MAX).collect()
}

/// Unwraps OTLP's `{"stringValue": "a"}`.
pub(super) fn any_value(source: &str) -> String {
    text(Object::new(source).0.first().map_or(source, |(_, value)| value)).into_owned()
}

pub(super) fn find(fields: &Fields, name: &str) -> Option<String> {
    fields.iter().find(|(it, _)| it == name).map(|(_, value)| value.clone())
}
