//! What `static/drawing.css` makes of an element, as attributes: a picture that is saved looks the
//! same where style sheets, variables or selectors are not understood.
//!
//! ```text
//! .letter.lost > .arrow { opacity: .55 }     <g class="letter lost"><path class="arrow"
//!                                                                         opacity=".55"/></g>
//! ```
//!
//! A look depends on an element's name and classes and on those around it, nothing else, so that
//! each is worked out once. States of a page (`:hover`) match nothing.

/// What can be said by an attribute of the same name. Everything else is for hands, not for eyes.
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
/// From this weight on a text is bold: half of all viewers know no weight between.
const BOLD: u32 = 600;

/// What a selector asks of one element.
#[derive(Debug, Default)]
struct Compound<'c> {
    /// How many things it asks, but for the name.
    parts: usize,
    name: Option<&'c str>,
    classes: Vec<&'c str>,
    /// A part of the text of its classes.
    within: Option<&'c str>,
    not: Vec<&'c str>,
    /// Something that only a page has.
    never: bool,
}

/// One selector with what it says.
struct Rule<'c> {
    /// From the outermost element to the one that is meant; whether each is directly in the one
    /// before it.
    steps: Vec<(bool, Compound<'c>)>,
    /// How many classes and names it asks for: the more, the more it counts.
    weight: (usize, usize),
    says: Vec<(&'c str, &'c str)>,
}

/// An element with a look, and those in it that have been met.
#[derive(Default)]
struct Dressed {
    name: &'static str,
    class: String,
    around: Option<usize>,
    inner: Vec<usize>,
    look: Look,
}

/// How an element looks.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Look {
    /// Whether it is not drawn at all.
    pub gone: bool,
    /// Its attributes, but for what its shape says itself.
    pub says: Vec<(&'static str, String)>,
    /// Those of a broader text in the colour of the ground, to be drawn below it.
    pub halo: Option<Vec<(&'static str, String)>>,
    /// What `currentColor` is here.
    color: String,
}

/// Knows how every element of a picture looks.
pub struct Dresser<'c> {
    rules: Vec<Rule<'c>>,
    all: Vec<Dressed>,
}

impl<'c> Dresser<'c> {
    /// By the rules of `css`, which has no variables.
    pub fn new(css: &'c str) -> Dresser<'c> {
        let mut rules: Vec<Rule> = Vec::new();
        for (selectors, block) in css.split('}').filter_map(|rule| rule.split_once('{')) {
            let selectors = selectors.rsplit("*/").next().unwrap_or_default();
            let says = block.split(';').filter_map(|line| line.split_once(':'));
            let says: Vec<_> = says.map(|(name, value)| (name.trim(), value.trim())).collect();
            for selector in split(selectors, |c| c == ',') {
                let rule = Rule::new(selector, says.clone());
                // Of two that count the same, the later one wins.
                let place = rules.partition_point(|other| other.weight <= rule.weight);
                rules.insert(place, rule);
            }
        }
        Dresser { rules, all: Vec::new() }
    }

    /// An element of this name and these classes, in another or in none: its number.
    pub fn meet(&mut self, around: Option<usize>, name: &'static str, class: &str) -> usize {
        let known = around.map(|around| self.all[around].inner.as_slice()).unwrap_or_default();
        let same = |at: &&usize| self.all[**at].name == name && self.all[**at].class == class;
        if let Some(at) = known.iter().find(same) {
            return *at;
        }
        let at = self.all.len();
        let class = class.to_string();
        self.all.push(Dressed { name, class, around, ..Dressed::default() });
        self.all[at].look = self.work_out(at);
        if let Some(around) = around {
            self.all[around].inner.push(at);
        }
        at
    }

    /// How the element of this number looks.
    pub fn look(&self, at: usize) -> &Look {
        &self.all[at].look
    }

    fn work_out(&self, at: usize) -> Look {
        let mut said: Vec<(&str, &str)> = Vec::new();
        for rule in self.rules.iter().filter(|rule| self.matches(&rule.steps, at)) {
            for (name, value) in rule.says.iter().flat_map(|(name, value)| long(name, value)) {
                said.retain(|(other, _)| *other != name);
                said.push((name, value));
            }
        }
        let find =
            |name: &str| said.iter().find(|(other, _)| *other == name).map(|(_, value)| *value);
        let around = self.all[at].around.map(|around| self.all[around].look.color.clone());
        let color = find("color").map_or(around.unwrap_or_else(|| "#000".into()), str::to_string);
        let says = ATTRIBUTES.iter().filter_map(|name| Some((*name, find(name)?)));
        let mut says: Vec<(&str, String)> =
            says.map(|(name, value)| (name, plain(name, value, &color))).collect();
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

    /// Whether the last of `steps` is the element of this number and the others are around it.
    fn matches(&self, steps: &[(bool, Compound)], at: usize) -> bool {
        let Some(((direct, last), before)) = steps.split_last() else {
            return true;
        };
        if !last.is(&self.all[at]) {
            return false;
        }
        let mut around = self.all[at].around;
        while let Some(one) = around {
            if self.matches(before, one) {
                return true;
            }
            around = self.all[one].around.filter(|_| !direct);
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
        let weight = (
            steps.iter().map(|(_, one)| one.parts).sum(),
            steps.iter().filter(|(_, one)| one.name.is_some()).count(),
        );
        Rule { steps, weight, says }
    }
}

impl<'c> Compound<'c> {
    /// `path.mark:not(.tick):hover`.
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

    fn is(&self, element: &Dressed) -> bool {
        let has = |class: &&str| element.class.split(' ').any(|one| one == *class);
        !self.never
            && self.name.is_none_or(|name| name == element.name)
            && self.classes.iter().all(has)
            && !self.not.iter().any(has)
            && self.within.is_none_or(|text| element.class.contains(text))
    }
}

/// `text` in pieces, between every such character that is in no brackets.
fn split(text: &str, at: fn(char) -> bool) -> Vec<&str> {
    let mut depth = 0;
    let outside = |c: char| {
        depth += i32::from(c == '(') - i32::from(c == ')');
        depth == 0 && at(c)
    };
    text.split(outside).collect()
}

/// `font: 600 12px serif` is four things; everything else is what it is.
fn long<'c>(name: &'c str, value: &'c str) -> Vec<(&'c str, &'c str)> {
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

/// A value as every viewer knows it.
fn plain(name: &str, value: &str, color: &str) -> String {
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

    /// What `css` says of the innermost of these elements.
    fn said(css: &str, elements: &[(&'static str, &str)]) -> Vec<(&'static str, String)> {
        let mut dresser = Dresser::new(css);
        let mut at = None;
        for (name, class) in elements {
            at = Some(dresser.meet(at, name, class));
        }
        dresser.look(at.expect("an element")).says.clone()
    }

    #[test]
    fn rules_are_followed_as_a_browser_follows_them() {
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
            let says = said(css, IN);
            let found = says.iter().find(|(name, _)| *name == "fill").map(|(_, it)| it.as_str());
            assert_eq!(found, fill, "{css}");
        }
    }

    #[test]
    fn a_font_is_four_things() {
        let text = &[("text", "t")];
        let own = |name, value: &str| (name, value.to_string());
        assert_eq!(
            said(".t { font: 650 10.5px \"A B\", serif; font-style: italic }", text),
            [
                own("font-family", "'A B', serif"),
                own("font-size", "10.5"),
                own("font-weight", "bold"),
                own("font-style", "italic"),
            ]
        );
        let plain = said(".t.t { font: 9px serif } .t { font-weight: 700 }", text);
        assert!(plain.contains(&own("font-weight", "normal")), "{plain:?}");
    }
}
