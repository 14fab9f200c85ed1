//! A minimal CSS cascade, which turns the rules of `static/drawing.css` into SVG attributes for
//! exported pictures. It determines which properties and selectors work in an export, and which
//! texts are bold or get a halo (an outline in the background color).
//!
//! With attributes, a picture looks the same in viewers that do not support style sheets, variables
//! or selectors. For example:
//!
//! ```text
//! rule     .letter.lost > .arrow { opacity: .55 }
//! before   <g class="letter lost"><path class="arrow"/></g>
//! after    <g class="letter lost"><path class="arrow" opacity=".55"/></g>
//! ```
//!
//! A computed style depends only on the names and classes of an element and its ancestors, so the
//! style is memoized. Interactive states such as `:hover` match nothing.

use sim::sorted::sort_by_key;
use simplecss::{AttributeOperator, PseudoClass, StyleSheet};

/// The CSS properties that are exported, each as the presentation attribute of the same name. The
/// style sheet's other properties are handled separately or only affect interaction.
const ATTRIBUTES: [&str; 14] = [
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-opacity",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "opacity",
    "font-family",
    "font-size",
    "font-weight",
    "font-style",
    "text-decoration",
];
/// Minimum font weight that is exported as bold. Many viewers support only normal and bold.
const BOLD: u32 = 600;

/// A node in the memoized element tree: its computed style, and the children seen so far.
#[derive(Default)]
struct StyledElement {
    name: &'static str,
    class: String,
    parent: Option<usize>,
    children: Vec<usize>,
    style: ComputedStyle,
}

/// The computed style of an element.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct ComputedStyle {
    /// Whether the element is hidden by `display: none`.
    pub(super) is_hidden: bool,
    /// Its presentation attributes, apart from those that its shape sets itself.
    pub(super) attributes: Vec<(&'static str, String)>,
    /// The attributes of a text's halo: a thicker copy in the background color, drawn below it.
    pub(super) halo: Option<Vec<(&'static str, String)>>,
    /// The value of `currentColor`.
    color: String,
}

/// Computes and memoizes the style of each element in a picture.
pub(super) struct Cascade<'c> {
    sheet: StyleSheet<'c>,
    elements: Vec<StyledElement>,
}

impl<'c> Cascade<'c> {
    /// Parses the rules of `css`, which must be the output of [`simplify_selectors`] and must not
    /// contain variables.
    pub(super) fn new(css: &'c str) -> Cascade<'c> {
        Cascade { sheet: parse_rule_by_rule(css), elements: Vec::new() }
    }

    /// Returns the index of the child of `parent` that has this name and class, and adds that child
    /// if it is new. `parent` is `None` for the root.
    pub(super) fn intern(
        &mut self,
        parent: Option<usize>,
        name: &'static str,
        class: &str,
    ) -> usize {
        let known =
            parent.map(|parent| self.elements[parent].children.as_slice()).unwrap_or_default();
        let same =
            |at: &&usize| self.elements[**at].name == name && self.elements[**at].class == class;
        if let Some(at) = known.iter().find(same) {
            return *at;
        }
        let at = self.elements.len();
        let class = class.to_string();
        self.elements.push(StyledElement { name, class, parent, ..StyledElement::default() });
        self.elements[at].style = self.compute_style(at);
        if let Some(parent) = parent {
            self.elements[parent].children.push(at);
        }
        at
    }

    /// Returns the computed style of the element with this index.
    pub(super) fn style(&self, at: usize) -> &ComputedStyle {
        &self.elements[at].style
    }

    fn compute_style(&self, at: usize) -> ComputedStyle {
        let mut declared: Vec<(&str, &str)> = Vec::new();
        let element = Element { tree: &self.elements, index: at };
        // The rules are sorted by specificity, so a later declaration wins.
        for rule in self.sheet.rules.iter().filter(|rule| rule.selector.matches(&element)) {
            let declarations = rule.declarations.iter();
            for (name, value) in declarations.flat_map(|it| as_attributes(it.name, it.value)) {
                declared.retain(|(other, _)| *other != name);
                declared.push((name, value));
            }
        }
        let find =
            |name: &str| declared.iter().find(|(other, _)| *other == name).map(|(_, value)| *value);
        let parent =
            self.elements[at].parent.map(|parent| self.elements[parent].style.color.clone());
        let color = find("color").map_or(parent.unwrap_or_else(|| "#000".into()), str::to_string);
        let attributes = ATTRIBUTES.iter().filter_map(|name| Some((*name, find(name)?)));
        let mut attributes: Vec<(&str, String)> =
            attributes.map(|(name, value)| (name, portable_value(name, value, &color))).collect();
        let outlined = find("paint-order").is_some_and(|order| order.starts_with("stroke"))
            && find("stroke").is_some_and(|stroke| stroke != "none");
        let halo = (self.elements[at].name == "text" && outlined).then(|| {
            let halo_color = attributes.iter().find(|(name, _)| *name == "stroke").cloned();
            let mut halo = attributes.clone();
            halo.retain(|(name, _)| *name != "fill");
            halo.extend(halo_color.map(|(_, color)| ("fill", color)));
            attributes.retain(|(name, _)| !name.starts_with("stroke"));
            halo
        });
        ComputedStyle { is_hidden: find("display") == Some("none"), attributes, halo, color }
    }
}

/// An element of the memoized tree, as `simplecss` matches selectors against it.
struct Element<'t> {
    tree: &'t [StyledElement],
    index: usize,
}

impl simplecss::Element for Element<'_> {
    fn parent_element(&self) -> Option<Self> {
        Some(Element { tree: self.tree, index: self.tree[self.index].parent? })
    }

    fn prev_sibling_element(&self) -> Option<Self> {
        None
    }

    fn has_local_name(&self, name: &str) -> bool {
        self.tree[self.index].name == name
    }

    fn attribute_matches(&self, name: &str, operator: AttributeOperator<'_>) -> bool {
        let class = self.tree[self.index].class.as_str();
        match (name, operator) {
            ("class", operator) => operator.matches(class),
            ("class-has", AttributeOperator::Matches(text)) => class.contains(text),
            ("class-not", AttributeOperator::Matches(list)) => {
                let mut excluded = list.split(',').filter_map(|it| it.trim().strip_prefix('.'));
                !excluded.any(|name| class.split(' ').any(|own| own == name))
            }
            _ => false,
        }
    }

    fn pseudo_class_matches(&self, _: PseudoClass<'_>) -> bool {
        false
    }
}

/// Rewrites `:not(.a, .b)` and `[class*="a"]`, which `simplecss` does not support, as made-up
/// attribute selectors of the same specificity. `attribute_matches` implements those.
///
/// Also replaces `:focus-visible` and `:focus-within` with `:focus`, because an unknown
/// pseudo-class would invalidate its whole selector list.
pub(super) fn simplify_selectors(css: &str) -> String {
    let css = css.replace("[class*=", "[class-has=");
    let css = css.replace(":focus-visible", ":focus").replace(":focus-within", ":focus");
    let mut pieces = css.split(":not(");
    let mut out = pieces.next().unwrap_or_default().to_string();
    for piece in pieces {
        let (list, rest) = piece.split_once(')').unwrap_or((piece, ""));
        out.extend(["[class-not='", list, "']", rest]);
    }
    out
}

/// Parses `css`, which must have no nested blocks. At the end of each block, the parser counts the
/// lines from the start of its input, so parsing the whole text at once takes quadratic time.
fn parse_rule_by_rule(css: &str) -> StyleSheet<'_> {
    let blocks = css.split_inclusive('}');
    let mut rules: Vec<_> = blocks.flat_map(|block| StyleSheet::parse(block).rules).collect();
    sort_by_key(&mut rules, |rule| rule.selector.specificity());
    StyleSheet { rules }
}

/// Converts a declaration to SVG's presentation attributes. The shorthand `font: 600 12px serif`
/// becomes four of them.
fn as_attributes<'c>(name: &'c str, value: &'c str) -> Vec<(&'c str, &'c str)> {
    // SVG has no attribute with the longhand's name.
    if name == "text-decoration-line" {
        return vec![("text-decoration", value)];
    }
    if name != "font" {
        return vec![(name, value)];
    }
    let (size, family) = value.find("px ").map_or((value, ""), |end| value.split_at(end + 2));
    let (weight, size) = size.rsplit_once(' ').unwrap_or(("normal", size));
    vec![
        ("font-style", "normal"),
        ("font-weight", weight),
        ("font-size", size),
        ("font-family", family.trim()),
    ]
}

/// Converts a value to a form that every viewer supports.
fn portable_value(name: &str, value: &str, color: &str) -> String {
    if name == "font-weight" {
        let bold = value == "bold" || value.parse::<u32>().is_ok_and(|weight| weight >= BOLD);
        return if bold { "bold" } else { "normal" }.to_string();
    }
    if value.eq_ignore_ascii_case("currentColor") {
        return color.to_string();
    }
    match value {
        "transparent" => "none".to_string(),
        _ => value.strip_suffix("px").unwrap_or(value).replace('"', "'"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the attributes that `css` gives the innermost of these nested elements.
    fn declared(css: &str, elements: &[(&'static str, &str)]) -> Vec<(&'static str, String)> {
        let css = simplify_selectors(css);
        let mut cascade = Cascade::new(&css);
        let mut at = None;
        for (name, class) in elements {
            at = Some(cascade.intern(at, name, class));
        }
        cascade.style(at.expect("an element")).attributes.clone()
    }

    #[test]
    fn the_cascade_matches_a_browser() {
        const IN: &[(&str, &str)] =
            &[("svg", "drawing"), ("g", "a b"), ("g", "c"), ("path", "x y")];
        for (css, fill) in [
            (".x { fill: red }", Some("red")),
            (".x { fill: red; } .y { fill: blue; }", Some("blue")),
            (".x.y { fill: red } /* y */ .y { fill: blue }", Some("red")),
            (".drawing .x { fill: red } .x { fill: blue }", Some("red")),
            ("path.x { fill: red } .x { fill: blue }", Some("red")),
            (".z, .x { fill: red }", Some("red")),
            (".a .x { fill: red }", Some("red")),
            (".a > .x { fill: red }", None),
            (".a > .c > .x { fill: red }", Some("red")),
            (".drawing > .c .x { fill: red }", None),
            (".b.c .x { fill: red }", None),
            (".x:not(.z, .w) { fill: red }", Some("red")),
            (".x:not(.z, .y) { fill: red }", None),
            (".x:not(.z):not(.y) { fill: red }", None),
            ("[class*=\"x\"] { fill: red }", Some("red")),
            (".x:hover, .a g:focus-visible > .x, .x[data-target] { fill: red }", None),
            (".a { color: red } .x { fill: currentcolor }", Some("red")),
            (".a { color: red } .c { color: blue } .x { fill: currentColor }", Some("blue")),
            (".x { fill: transparent }", Some("none")),
        ] {
            let attributes = declared(css, IN);
            let found =
                attributes.iter().find(|(name, _)| *name == "fill").map(|(_, it)| it.as_str());
            assert_eq!(found, fill, "{css}");
        }
    }

    #[test]
    fn every_declaration_of_the_style_sheet_is_parsed() {
        let css = simplify_selectors(&super::super::resolve_variables(include_str!(
            "../../../../static/drawing.css"
        )));
        let mut rules = 0;
        for rule in css.split_inclusive('}').filter(|rule| rule.contains('{')) {
            let (selectors, block) = rule.rsplit("*/").next().unwrap().split_once('{').unwrap();
            let written = ATTRIBUTES.iter().chain(&["font", "display"]);
            let written = written.filter(|name| block.contains(&format!(" {name}: ")));
            let parsed = StyleSheet::parse(rule).rules;
            for name in written {
                let declares =
                    |it: &simplecss::Rule| it.declarations.iter().any(|it| it.name == *name);
                assert!(!parsed.is_empty() && parsed.iter().all(declares), "{selectors}: {name}");
                rules += 1;
            }
        }
        assert!(rules > 100, "{rules}");
    }

    #[test]
    fn parsing_rule_by_rule_gives_the_rules_of_the_whole_sheet() {
        let css = simplify_selectors(include_str!("../../../../static/drawing.css"));
        assert_eq!(parse_rule_by_rule(&css).to_string(), StyleSheet::parse(&css).to_string());
    }

    #[test]
    fn the_font_shorthand_expands_to_four_properties() {
        let text = &[("text", "t")];
        let own = |name, value: &str| (name, value.to_string());
        assert_eq!(
            declared(".t { font: 650 10.5px \"A B\", serif; font-style: italic }", text),
            [
                own("font-family", "'A B', serif"),
                own("font-size", "10.5"),
                own("font-weight", "bold"),
                own("font-style", "italic"),
            ]
        );
        let plain = declared(".t.t { font: 9px serif } .t { font-weight: 700 }", text);
        assert!(plain.contains(&own("font-weight", "normal")), "{plain:?}");
    }
}
