//! [`LinkReport`]: the findings from reading a link, which the page lists for the reader.

use lesson::link::Complaint;
use lesson::run::digest::DigestMatch;

/// The errors in a link's view state, its idle settings, and the check of its digest.
#[derive(Clone, Default, PartialEq)]
pub struct LinkReport {
    pub(super) complaints: Vec<Complaint>,
    pub(super) notices: Vec<Complaint>,
    pub(super) digest_match: Option<DigestMatch>,
}

impl LinkReport {
    /// Returns the notices about typed settings that have no effect.
    pub fn notices(&self) -> &[Complaint] {
        &self.notices
    }

    /// Returns the result of comparing the run with the digest in a shared link.
    pub fn digest_match(&self) -> Option<DigestMatch> {
        self.digest_match
    }

    pub(crate) fn complaints(&self) -> &[Complaint] {
        &self.complaints
    }

    /// Returns the complaint about the link's part with this name, such as `select`.
    pub(crate) fn complaint_about(&self, name: &str) -> Option<&Complaint> {
        self.complaints.iter().find(|it| is_about(it, name))
    }

    /// Reports that `name=text` is invalid.
    pub(crate) fn complain(&mut self, name: &str, text: &str, why: &str) {
        self.complaints.push(Complaint::new(&format!("{name}={text}"), why));
    }

    /// Drops any complaint about the part `name`, which has a new value.
    pub(crate) fn withdraw(&mut self, name: &str) {
        self.complaints.retain(|it| !is_about(it, name));
    }

    pub(crate) fn forget_digest(&mut self) {
        self.digest_match = None;
    }
}

fn is_about(complaint: &Complaint, name: &str) -> bool {
    complaint.part.split_once('=').is_some_and(|(own, _)| own == name)
}
