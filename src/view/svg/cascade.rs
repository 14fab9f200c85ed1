//! A minimal CSS cascade that turns the rules of `static/drawing.css` into presentation attributes.
//! An exported picture then looks the same in viewers that support no style sheets, variables or
//! selectors.
//!
//! ```text
//! .letter.lost > .arrow { opacity: .55 }     <g class="letter lost"><path class="arrow"
//!                                                                         opacity=".55"/></g>
//! ```
//!
//! A computed style depends only on the names and classes of an element and its ancestors, so it is
//! memoized. Interactive states such as `:hover` match nothing.

/// The CSS properties that have a presentation attribute of the same name. The other properties
/// only affect interaction.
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
/// Minimum font weight that is exported as bold. Half of all viewers support no intermediate
/// weights.
const BOLD: u32 = 600;

/// A compound selector: the conditions on a single element.
#[derive(Debug, Default)]
struct Compound<'c> {
    /// Number of conditions, not counting the element name.
    parts: usize,
    name: Option<&'c str>,
    classes: Vec<&'c str>,
    /// A substring that the `class` attribute must contain.
    within: Option<&'c str>,
    not: Vec<&'c str>,
    /// Whether it has a condition that only a live page can meet, such as `:hover`.
    never: bool,
}

/// One selector with its declarations.
struct Rule<'c> {
    /// The compound selectors, from the outermost ancestor to the subject. The flag marks a child
    /// combinator (`>`) before the compound.
    steps: Vec<(bool, Compound<'c>)>,
    /// The number of class-level conditions and of element names in the selector.
    specificity: (usize, usize),
    says: Vec<(&'c str, &'c str)>,
}

/// A node in the memoized element tree: its computed style, and the children seen so far.
#[derive(Default)]
struct StyledElement {
    name: &'static str,
    class: String,
    parent: Option<usize>,
    inner: Vec<usize>,
    look: Look,
}

/// The computed style of an element.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Look {
    /// Whether the element is hidden by `display: none`.
    pub gone: bool,
    /// Its presentation attributes, apart from those that its shape sets itself.
    pub says: Vec<(&'static str, String)>,
    /// The attributes of a text's halo: a thicker copy in the background color, drawn below it.
    pub halo: Option<Vec<(&'static str, String)>>,
    /// The value of `currentColor`.
    color: String,
}

/// Computes and memoizes the style of each element in a picture.
pub struct Dresser<'c> {
    rules: Vec<Rule<'c>>,
    all: Vec<StyledElement>,
}

impl<'c> Dresser<'c> {
    /// Parses the rules of `css`, which must not contain variables.
    pub fn new(css: &'c str) -> Dresser<'c> {
        let mut rules: Vec<Rule> = Vec::new();
        for (selectors, block) in css.split('}').filter_map(|rule| rule.split_once('{')) {
            let selectors = selectors.rsplit("*/").next().unwrap_or_default();
            let says = block.split(';').filter_map(|line| line.split_once(':'));
            let says: Vec<_> = says.map(|(name, value)| (name.trim(), value.trim())).collect();
            for selector in split(selectors, |c| c == ',') {
                let rule = Rule::new(selector, says.clone());
                // Of two rules with equal specificity, the later one wins.
                let place = rules.partition_point(|other| other.specificity <= rule.specificity);
                rules.insert(place, rule);
            }
        }
        Dresser { rules, all: Vec::new() }
    }

    /// Returns the index of the element with this name and class inside the parent `parent`, adding
    /// it if it is new.
    pub fn meet(&mut self, parent: Option<usize>, name: &'static str, class: &str) -> usize {
        let known = parent.map(|parent| self.all[parent].inner.as_slice()).unwrap_or_default();
        let same = |at: &&usize| self.all[**at].name == name && self.all[**at].class == class;
        if let Some(at) = known.iter().find(same) {
            return *at;
        }
        let at = self.all.len();
        let class = class.to_string();
        self.all.push(StyledElement { name, class, parent, ..StyledElement::default() });
        self.all[at].look = self.compute_style(at);
        if let Some(parent) = parent {
            self.all[parent].inner.push(at);
        }
        at
    }

    /// Returns the computed style of the element with this index.
    pub fn look(&self, at: usize) -> &Look {
        &self.all[at].look
    }

    fn compute_style(&self, at: usize) -> Look {
        let mut declared: Vec<(&str, &str)> = Vec::new();
        for rule in self.rules.iter().filter(|rule| self.matches(&rule.steps, at)) {
            for (name, value) in
                rule.says.iter().flat_map(|(name, value)| expand_shorthand(name, value))
            {
                declared.retain(|(other, _)| *other != name);
                declared.push((name, value));
            }
        }
        let find =
            |name: &str| declared.iter().find(|(other, _)| *other == name).map(|(_, value)| *value);
        let parent = self.all[at].parent.map(|parent| self.all[parent].look.color.clone());
        let color = find("color").map_or(parent.unwrap_or_else(|| "#000".into()), str::to_string);
        let says = ATTRIBUTES.iter().filter_map(|name| Some((*name, find(name)?)));
        let mut says: Vec<(&str, String)> =
            says.map(|(name, value)| (name, portable_value(name, value, &color))).collect();
        let outlined = find("paint-order").is_some_and(|order| order.starts_with("stroke"))
            && find("stroke").is_some_and(|stroke| stroke != "none");
        let halo = (self.all[at].name == "text" && outlined).then(|| {
            let ground = says.iter().find(|(name, _)| *name == "stroke").cloned();
            let mut halo = says.clone();
            halo.retain(|(name, _)| *name != "fill");
            halo.extend(ground.map(|(_, color)| ("fill", color)));
            says.retain(|(name, _)| !name.starts_with("stroke"));
            halo
        });
        Look { gone: find("display") == Some("none"), says, halo, color }
    }

    /// Whether the last of `steps` matches element `at`, and the others match its ancestors.
    fn matches(&self, steps: &[(bool, Compound)], at: usize) -> bool {
        let Some(((direct, last), before)) = steps.split_last() else {
            return true;
        };
        if !last.is(&self.all[at]) {
            return false;
        }
        let mut parent = self.all[at].parent;
        while let Some(one) = parent {
            if self.matches(before, one) {
                return true;
            }
            parent = self.all[one].parent.filter(|_| !direct);
        }
        before.is_empty()
    }
}

impl<'c> Rule<'c> {
    fn new(selector: &'c str, says: Vec<(&'c str, &'c str)>) -> Rule<'c> {
        let (mut steps, mut direct) = (Vec::new(), false);
        for word in split(selector, char::is_whitespace).into_iter().filter(|word| !word.is_empty())
        {
            if word == ">" {
                direct = true;
            } else {
                steps.push((std::mem::take(&mut direct), Compound::new(word)));
            }
        }
        let specificity = (
            steps.iter().map(|(_, one)| one.parts).sum(),
            steps.iter().filter(|(_, one)| one.name.is_some()).count(),
        );
        Rule { steps, specificity, says }
    }
}

impl<'c> Compound<'c> {
    /// Parses a compound selector, such as `path.mark:not(.tick):hover`.
    fn new(word: &'c str) -> Compound<'c> {
        let mut one = Compound::default();
        let begins = |c: char| matches!(c, '.' | ':' | '[');
        let (name, mut rest) = word.split_at(word.find(begins).unwrap_or(word.len()));
        one.name = (!name.is_empty() && name != "*").then_some(name);
        while !rest.is_empty() {
            let end = match rest.strip_prefix(":not(").map(|inner| inner.find(')')) {
                Some(end) => end.map_or(rest.len(), |end| end + ":not()".len()),
                None => rest[1..].find(begins).map_or(rest.len(), |end| end + 1),
            };
            let (part, after) = rest.split_at(end);
            let inner = |before: &str, after: &str| {
                part.strip_prefix(before).and_then(|part| part.strip_suffix(after))
            };
            one.parts += 1;
            if let Some(classes) = inner(":not(", ")") {
                one.not.extend(classes.split(',').filter_map(|one| one.trim().strip_prefix('.')));
            } else if let Some(text) = inner("[class*=\"", "\"]") {
                one.within = Some(text);
            } else if let Some(class) = part.strip_prefix('.') {
                one.classes.push(class);
            } else {
                one.never = true;
            }
            rest = after;
        }
        one
    }

    fn is(&self, element: &StyledElement) -> bool {
        let has = |class: &&str| element.class.split(' ').any(|one| one == *class);
        !self.never
            && self.name.is_none_or(|name| name == element.name)
            && self.classes.iter().all(has)
            && !self.not.iter().any(has)
            && self.within.is_none_or(|text| element.class.contains(text))
    }
}

/// Splits `text` at each matching character that is outside parentheses.
fn split(text: &str, at: fn(char) -> bool) -> Vec<&str> {
    let mut depth = 0;
    let outside = |c: char| {
        depth += i32::from(c == '(') - i32::from(c == ')');
        depth == 0 && at(c)
    };
    text.split(outside).collect()
}

/// Expands the shorthand `font: 600 12px serif` into four properties. Other declarations are
/// returned unchanged.
fn expand_shorthand<'c>(name: &'c str, value: &'c str) -> Vec<(&'c str, &'c str)> {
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
        let mut dresser = Dresser::new(css);
        let mut at = None;
        for (name, class) in elements {
            at = Some(dresser.meet(at, name, class));
        }
        dresser.look(at.expect("an element")).says.clone()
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
            let says = declared(css, IN);
            let found = says.iter().find(|(name, _)| *name == "fill").map(|(_, it)| it.as_str());
            assert_eq!(found, fill, "{css}");
        }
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
