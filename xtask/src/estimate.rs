//! Estimates a wait as a range, from a fast machine's time to 2.5 times as long.

use std::thread;

/// The cost of a command in a fresh clone. The README states the same figures.
pub struct FirstRun {
    /// CPU seconds on a fast machine.
    seconds: u32,
    disk: &'static str,
}

/// Compiling the page and its server.
pub const SERVE: FirstRun = FirstRun { seconds: 620, disk: "2.6 GB" };

/// Compiling the native tests and running them at quick effort.
pub const TEST: FirstRun = FirstRun { seconds: 1_760, disk: "5 GB" };

impl FirstRun {
    /// Formats the wait on this machine, and the disk space.
    pub fn cost(&self) -> String {
        format!("{}, and {} of disk space", minutes(self.seconds), self.disk)
    }
}

/// Formats the wall-clock time for work that takes a fast machine `seconds` of CPU time.
pub fn minutes(seconds: u32) -> String {
    minutes_on(thread::available_parallelism().map_or(1, usize::from), seconds)
}

fn minutes_on(cores: usize, seconds: u32) -> String {
    // Beyond four cores, the compile jobs mostly wait for each other.
    let per_minute = 60 * cores.clamp(1, 4) as u32;
    let fast = (seconds / per_minute).max(1);
    let slow = (seconds * 5 / 2).div_ceil(per_minute);
    if slow <= 1 { "up to a minute".to_owned() } else { format!("{fast} to {slow} minutes") }
}

#[cfg(test)]
mod tests {
    use super::{SERVE, TEST, minutes_on};

    #[test]
    fn the_range_covers_a_slow_machine_and_shrinks_with_up_to_four_cores() {
        assert_eq!(minutes_on(2, 720), "6 to 15 minutes");
        assert_eq!(minutes_on(4, 720), "3 to 8 minutes");
        assert_eq!(minutes_on(64, 720), "3 to 8 minutes");
        assert_eq!(minutes_on(4, 60), "up to a minute");
    }

    #[test]
    fn the_readme_states_the_announced_figures() {
        let words: Vec<&str> = include_str!("../../README.md").split_whitespace().collect();
        let readme = words.join(" ");
        for run in [SERVE, TEST] {
            let figures = format!("{} on two cores, and {}", minutes_on(2, run.seconds), run.disk);
            assert!(readme.contains(&figures), "the README lacks: {figures}");
        }
    }
}
