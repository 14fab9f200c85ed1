//! The commands that the shop accepts.

use super::message::Customer;
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};
use std::fmt;

/// A command for the shop.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    Order(Customer),
    /// Places an order with a bad address.
    Poison(Customer),
    /// Places this many orders at once, for each customer in turn.
    Rush(u32),
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Order(customer) => write!(f, "take an order from {}", customer.name()),
            Command::Poison(customer) => {
                write!(f, "take an order with a bad address from {}", customer.name())
            }
            Command::Rush(count) => write!(f, "take {count} orders at once"),
        }
    }
}

impl Command {
    pub(crate) fn specs() -> Vec<CommandSpec> {
        const NAME: ArgKind = ArgKind::CardRowName("customer", "Ana");
        const CUSTOMER: &[ArgSpec] = &[ArgSpec { label: "Customer", kind: NAME }];
        const COUNT: &[ArgSpec] =
            &[ArgSpec { label: "Number of orders", kind: ArgKind::Number(2, 12, 6) }];
        let spec = |verb, label, args| CommandSpec { verb, label, to: "shop", args };
        vec![
            spec("order", "Place an order", CUSTOMER),
            spec("poison", "Send a bad address", CUSTOMER),
            spec("rush", "Start a rush", COUNT),
        ]
    }

    pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
        let customer = |name: &str| {
            let found = Customer::ALL.into_iter().find(|it| it.name().eq_ignore_ascii_case(name));
            found.ok_or("the customer must be Ana, Ben or Cy")
        };
        match (verb, args) {
            ("order", [Arg::Word(name)]) => Ok(Command::Order(customer(name)?)),
            ("poison", [Arg::Word(name)]) => Ok(Command::Poison(customer(name)?)),
            ("rush", [Arg::Number(count)]) => Ok(Command::Rush(*count as u32)),
            _ => Err(format!("there is no command “{verb}”")),
        }
    }
}
