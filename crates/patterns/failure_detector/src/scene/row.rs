//! The data that the scene shows for one service: its true state, its color, and the monitor's view
//! of it. That view has the alarm color and the last few heartbeats, which are drawn as hearts.

use super::{DetectorShot, Outage, cue};
use crate::FailureDetector;
use crate::engine::message::{FIRST, GapHandling, Level, LinkQuality, MONITOR, Note, Site};
use crate::engine::service::Process;
use crate::engine::watch::Watch;
use lesson::draw::{Color, Sign, things};
use sim::{NodeId, Span, Status};

/// Maximum number of heartbeats that are shown for each service.
const HEARTS: usize = 5;

pub(super) struct Row<'s> {
    pub(super) id: NodeId,
    pub(super) outage: Option<Outage>,
    pub(super) link_quality: LinkQuality,
    /// The destination of its clients' requests.
    pub(super) site: Site,
    /// The current downtime, if its clients are getting no answers.
    pub(super) current_downtime: Option<Span>,
    /// Total duration of past downtimes. A downtime that is still going on is not included.
    pub(super) past_downtime: Span,
    /// The monitor's view, or `None` if the monitor is down or is not watching this service yet.
    pub(super) view: Option<MonitorView<'s>>,
}

/// The monitor's view of one service.
pub(super) struct MonitorView<'s> {
    pub(super) watch: &'s Watch,
    pub(super) silence: Span,
    /// φ, or the share of the timeout that has passed.
    pub(super) suspicion: f64,
    /// The latest heartbeats, newest first. Each is (index in `Shot::notes` of its `Note::Heard`,
    /// time since it arrived).
    pub(super) hearts: Vec<(usize, Span)>,
    /// The time between the last two heartbeats.
    pub(super) gap: Option<Span>,
    /// Whether the newest heartbeat came from an instance that was already suspected.
    pub(super) was_late: bool,
    acts_on_alert: bool,
    /// Whether this event both suspects the service and reads its waiting heartbeat. The view then
    /// shows the suspicion, which no other event would.
    is_fleeting_suspect: bool,
}

/// Returns the monitor's status, in which a garbage collection counts as a pause.
pub(super) fn monitor_status(shot: &DetectorShot<'_>) -> Status {
    let is_collecting = shot.world.node(MONITOR).monitor().is_some_and(|it| it.inbox.is_some());
    match shot.status(MONITOR) {
        Status::Up if is_collecting => Status::Paused,
        status => status,
    }
}

fn is_suspected_now(shot: &DetectorShot<'_>, id: NodeId) -> bool {
    let suspects = |note: &Note| matches!(note, Note::Suspected { service, .. } if *service == id);
    shot.find_current_note(|_, note| suspects(note).then_some(())).is_some()
}

impl<'s> Row<'s> {
    pub(super) fn new(
        detector: &FailureDetector,
        shot: &DetectorShot<'s>,
        id: NodeId,
    ) -> Option<Row<'s>> {
        let service = shot.world.node(id).service()?;
        let service_history = shot.world.history().accounts.get(&id);
        let process_outage = match service.process {
            Process::Running => None,
            Process::Starting => Some(("starting", Color::Warn, Sign::Wait)),
            Process::Collecting => things::outage_label(Status::Paused),
            Process::Stopped => things::outage_label(Status::Down),
        };
        Some(Row {
            id,
            outage: things::outage_label(shot.status(id)).or(process_outage),
            link_quality: service.weather,
            site: service_history.map_or(Site::Own, |it| it.site),
            current_downtime: service_history
                .and_then(|it| it.down)
                .map(|since| shot.now().since(since)),
            past_downtime: service_history.map_or(Span(0), |it| it.downtime),
            view: MonitorView::new(detector, shot, id),
        })
    }

    /// Returns the item key for this service's item of the given `kind`, such as "pipe-2".
    pub(super) fn key(&self, kind: &str) -> String {
        format!("{kind}-{}", self.id.0 + 1 - FIRST)
    }

    pub(super) fn is_starting(&self) -> bool {
        self.outage.is_some_and(|it| it.2 == Sign::Wait)
    }

    pub(super) fn color(&self) -> Color {
        Color::Id((self.id.0 - FIRST) % 5)
    }

    /// Returns the color of the monitor's alarm about this service, if there is one.
    pub(super) fn alarm(&self) -> Option<Color> {
        self.view.as_ref()?.alarm()
    }
}

impl<'s> MonitorView<'s> {
    fn new(
        detector: &FailureDetector,
        shot: &DetectorShot<'s>,
        id: NodeId,
    ) -> Option<MonitorView<'s>> {
        let is_heard = |note: &Note| matches!(note, Note::Heard { service, .. } if *service == id);
        let is_heard_now = shot.find_current_note(|_, note| is_heard(note).then_some(())).is_some();
        let is_fleeting_suspect = is_heard_now && is_suspected_now(shot, id);
        let looks_back = is_fleeting_suspect || is_heard_now && shot.has_cue(cue::ENDED_SILENCE);
        let slot = if looks_back { shot.before } else { shot.world }.slot(MONITOR);
        let monitor = slot.node.monitor()?;
        let now = match monitor_status(shot) {
            Status::Up => slot.clock.local(shot.now()),
            Status::Paused => monitor.seen,
            Status::Down => return None,
        };
        let watch = monitor.watches.get(&id)?;
        let silence = watch.silence(now).unwrap_or(Span(0));
        let (mut hearts, mut age) = (Vec::new(), silence);
        let (mut newest_gap, mut was_late) = (None, false);
        // Scan only the recent notes. Older heartbeats have already slid out of sight.
        let recent = 8 * HEARTS * usize::from(detector.services);
        for (index, (event, _, note)) in shot.notes().iter().enumerate().rev().take(recent) {
            if let Note::Heard { service, gap, learning: handling, newest, was } = note
                && *service == id
                && watch.is_heard()
                && !(is_fleeting_suspect && *event == shot.event)
            {
                if hearts.is_empty() && *handling != GapHandling::Invents {
                    newest_gap = Some(*gap);
                    was_late = *was == Level::Suspected && newest.1 > 1;
                }
                hearts.push((index, age));
                age = Span(age.0.saturating_add(gap.0));
                if *handling == GapHandling::Invents || hearts.len() == HEARTS {
                    break;
                }
            }
        }
        let suspicion = detector.suspicion(watch, now);
        let acts_on_alert = detector.acts_on_alert();
        Some(MonitorView {
            watch,
            silence,
            suspicion,
            hearts,
            gap: newest_gap,
            was_late,
            acts_on_alert,
            is_fleeting_suspect,
        })
    }

    pub(super) fn level(&self) -> Level {
        if self.is_fleeting_suspect { Level::Suspected } else { self.watch.level }
    }

    pub(super) fn alarm(&self) -> Option<Color> {
        match self.level() {
            Level::Trusted => None,
            Level::Alerted if !self.acts_on_alert => Some(Color::Warn),
            Level::Alerted | Level::Suspected => Some(Color::Bad),
        }
    }
}
