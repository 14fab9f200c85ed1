//! A monitored service: a machine whose process sends heartbeats, and can stop, restart, or pause
//! for garbage collection. The services' first heartbeats are staggered. With `workload=probe`,
//! this file also picks the random time at which the process of Service 1 crashes.
//!
//! Every start of the process creates a new *instance*, with a higher number. If only the process
//! stops, the machine stays up, and the orchestrator can ask the machine to start a new instance. A
//! crashed machine cannot receive that request.

use super::algorithm::Line;
use super::message::{Command, FIRST, LinkQuality, MONITOR, Message, Note, ORCHESTRATOR, Timer};
use crate::{FailureDetector, Workload};
use sim::{Context, Input, NodeId, Span};

/// The state of a service's process.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Process {
    /// The process is running.
    #[default]
    Running,
    /// The process is starting up.
    Starting,
    /// The process is paused for garbage collection.
    Collecting,
    /// The process has stopped.
    Stopped,
}

/// The state of a service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Service {
    /// The state of its process.
    pub(crate) process: Process,
    /// The instance number, which counts the starts of the process. Durable.
    pub(crate) generation: u32,
    /// Number of heartbeats sent by this instance.
    pub(crate) beats: u32,
    /// The condition of its connection. This is network state, so it survives a crash.
    pub(crate) weather: LinkQuality,
}

impl Service {
    /// Returns the state at first boot or after a restart of the machine.
    pub(crate) fn boot(before: Option<&Service>) -> Service {
        match before {
            None => Service {
                process: Process::Running,
                generation: 1,
                beats: 0,
                weather: LinkQuality::Calm,
            },
            Some(Service { generation, weather, .. }) => Service {
                process: Process::Starting,
                generation: generation + 1,
                beats: 0,
                weather: *weather,
            },
        }
    }
}

impl FailureDetector {
    /// Handles an input to a service.
    pub(crate) fn step_service(
        &self,
        service: &mut Service,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        let running = service.process == Process::Running;
        match input {
            Input::Boot if running => self.arm_initial_timers(io),
            Input::Boot => self.start_process(service, io),
            Input::Timer(Timer::Beat) if running => self.send_heartbeat(service, io),
            Input::Timer(Timer::Started) => {
                service.process = Process::Running;
                io.note(Note::Started { generation: service.generation });
                self.report_started(service, io);
                self.send_heartbeat(service, io);
            }
            Input::Timer(Timer::Awake) if service.process == Process::Collecting => {
                service.process = Process::Running;
                io.note(Note::Awake);
                self.send_heartbeat(service, io);
            }
            Input::Timer(Timer::Fail) | Input::Command(Command::Stop) => stop(service, io),
            Input::Message { message: Message::Start { after }, .. } => {
                self.ensure_instance(service, after, io);
            }
            Input::Command(Command::Restore) if service.process == Process::Stopped => {
                service.generation += 1;
                self.start_process(service, io);
            }
            Input::Command(Command::Link(weather)) if service.weather != weather => {
                service.weather = weather;
                io.note(Note::Link { weather });
            }
            Input::Command(Command::Collect(span)) if running => {
                service.process = Process::Collecting;
                io.disarm(Timer::Beat);
                io.arm(Timer::Awake, span);
                io.note(Note::Collecting { span });
            }
            Input::Command(_) => io.note(Note::Idle),
            Input::Timer(_) | Input::Message { .. } | Input::Fsynced(_) => {}
        }
    }

    /// Returns the delay before a service's first heartbeat. The services' delays are spread evenly
    /// over one heartbeat interval.
    fn first_heartbeat_delay(&self, me: NodeId) -> Span {
        let index = u64::from(me.0 - FIRST);
        Span(self.heartbeat.0 * (2 * index + 1) / (2 * u64::from(self.services)))
    }

    fn arm_initial_timers(&self, io: &mut Context<'_, Self>) {
        io.arm(Timer::Beat, self.first_heartbeat_delay(io.me()));
        if self.workload == Workload::Probe && io.me() == NodeId(FIRST) {
            let latest = Span(self.after.0 + self.heartbeat.0 - 1);
            io.arm_between(Timer::Fail, self.after, latest);
        }
    }

    /// Begins the startup of the process, which completes when `Timer::Started` fires.
    fn start_process(&self, service: &mut Service, io: &mut Context<'_, Self>) {
        service.process = Process::Starting;
        service.beats = 0;
        io.disarm(Timer::Beat);
        io.disarm(Timer::Awake);
        io.arm(Timer::Started, self.start);
        io.note(Note::Starting { generation: service.generation });
    }

    fn send_heartbeat(&self, service: &mut Service, io: &mut Context<'_, Self>) {
        io.line(Line::EveryPeriod);
        io.line(Line::SendHeartbeat);
        service.beats += 1;
        let Service { generation, beats: number, weather, .. } = *service;
        io.send(MONITOR, Message::Heartbeat { number, generation, weather });
        io.arm(Timer::Beat, self.heartbeat);
    }

    fn report_started(&self, service: &Service, io: &mut Context<'_, Self>) {
        let Service { generation, weather, .. } = *service;
        io.send(ORCHESTRATOR, Message::Started { generation, weather });
    }

    /// Ensures that an instance newer than `after` runs, replacing an older instance if necessary.
    fn ensure_instance(&self, service: &mut Service, after: u32, io: &mut Context<'_, Self>) {
        io.line(Line::StartInstance);
        match service.process {
            Process::Running if service.generation > after => self.report_started(service, io),
            Process::Starting | Process::Collecting if service.generation > after => {}
            _ => {
                service.generation += 1;
                self.start_process(service, io);
            }
        }
    }
}

fn stop(service: &mut Service, io: &mut Context<'_, FailureDetector>) {
    if service.process == Process::Stopped {
        return io.note(Note::Idle);
    }
    service.process = Process::Stopped;
    for timer in [Timer::Beat, Timer::Started, Timer::Awake] {
        io.disarm(timer);
    }
    io.note(Note::Stopped);
}
