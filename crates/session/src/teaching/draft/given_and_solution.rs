//! Splits the run that an exercise's author built into the students' starting point and the
//! solution. The author marks each intervention as **Given** or **Solution**. Also tracks which
//! settings students may change, and their starting values.

use super::Draft;
use crate::Session;
use lesson::link::Link;

/// The part that one of the author's interventions plays in an exercise.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Role {
    /// It is in the students' link.
    Given,
    /// It is left out of the link, for the students to find.
    Solution,
}

impl Draft {
    /// Returns the role of each intervention of `link`, in order.
    pub fn roles(&self, link: &Link) -> Vec<Role> {
        let mut given: Vec<&String> = self.given.iter().collect();
        let role = |intervention: &String| match given.iter().position(|it| *it == intervention) {
            Some(at) => {
                given.swap_remove(at);
                Role::Given
            }
            None => Role::Solution,
        };
        link.interventions.iter().map(role).collect()
    }

    /// Sets the role of the intervention at `index` in `link`.
    pub fn set_role(&mut self, link: &Link, index: usize, role: Role) {
        let (Some(intervention), Some(&old)) =
            (link.interventions.get(index), self.roles(link).get(index))
        else {
            return;
        };
        match (old, role) {
            (Role::Solution, Role::Given) => self.given.push(intervention.clone()),
            (Role::Given, Role::Solution) => {
                if let Some(at) = self.given.iter().position(|it| it == intervention) {
                    self.given.remove(at);
                }
            }
            _ => {}
        }
    }

    /// Gives every intervention of `link` the same role.
    pub fn set_all_roles(&mut self, link: &Link, role: Role) {
        self.given = if role == Role::Given { link.interventions.clone() } else { Vec::new() };
    }

    /// Returns the starting value of a setting, if students may change it.
    pub fn starting_value(&self, name: &str) -> Option<&str> {
        self.settings.iter().find(|(it, _)| it == name).map(|(_, value)| value.as_str())
    }

    /// Lets students change a setting, which starts at `value`.
    pub fn unlock(&mut self, name: &str, value: String) {
        match self.settings.iter_mut().find(|(it, _)| it == name) {
            Some((_, old)) => *old = value,
            None => self.settings.push((name.to_string(), value)),
        }
    }

    /// Locks a setting at its value in the author's run.
    pub fn lock(&mut self, name: &str) {
        self.settings.retain(|(it, _)| it != name);
    }

    /// Whether the draft defines a new exercise. It does not if `session` already has an exercise,
    /// because the author can then only add notes.
    pub fn makes_exercise(&self, session: &Session) -> bool {
        self.is_exercise && session.exercise().is_none()
    }

    /// Returns the run in which the students start.
    pub fn start(&self, session: &Session) -> Link {
        if let Some(exercise) = session.exercise() {
            return exercise.start.run_inputs();
        }
        if !self.is_exercise {
            return session.link.run_inputs();
        }
        let start = Link { interventions: Vec::new(), ..self.solution(session) };
        let set = |link: Link, (name, value): &(String, String)| {
            link.with_param(name, Some(value.trim()))
        };
        self.settings.iter().fold(start, set)
    }

    /// Returns the author's run as a student would hand it in.
    pub fn solution(&self, session: &Session) -> Link {
        let mut link = session.link.run_inputs();
        if !self.makes_exercise(session) {
            return link;
        }
        for (intervention, role) in
            std::mem::take(&mut link.interventions).into_iter().zip(self.roles(&session.link))
        {
            match role {
                Role::Given => link.given_interventions.push(intervention),
                Role::Solution => link.interventions.push(intervention),
            }
        }
        // Write each setting that students may change into the link, even if it has its default
        // value. In a hand-in, an omitted setting takes the exercise's starting value, not the
        // default.
        let declared = &session.declared;
        for param in self.settings.iter().filter_map(|(name, _)| declared.params.get(name)) {
            link = link.with_param(param.name, Some(&param.text(declared.values.get(param.name))));
        }
        link
    }
}
