//! Handles a missing browser. On Debian, it is installed with apt-get if that needs no password,
//! and if the user agrees or this is CI. Otherwise the error says what to install on this system.

use std::fs;
use std::io::{self, BufRead, IsTerminal};

use super::Browser;
use crate::install::install;
use crate::shell::{Result, Shell, is_ci};
use crate::tools::report;

/// What to install to get a browser and its driver.
pub(super) struct Packages {
    pub debian: &'static str,
    pub fedora: &'static str,
    pub arch: &'static str,
    /// The instruction for any other system. It follows the word "install".
    pub alternate_answers: &'static str,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum System {
    Ubuntu,
    Debian,
    Fedora,
    Arch,
    Other,
}

impl System {
    fn of_this_machine() -> System {
        System::parse(&fs::read_to_string("/etc/os-release").unwrap_or_default())
    }

    /// Identifies a Linux distribution, or the one it derives from, by its /etc/os-release.
    fn parse(os_release: &str) -> System {
        let field = |name| os_release.lines().find_map(|line| line.strip_prefix(name));
        let ids = [field("ID="), field("ID_LIKE=")].into_iter().flatten();
        let known = ids.flat_map(|ids| ids.split([' ', '"'])).find_map(|id| match id {
            "ubuntu" => Some(System::Ubuntu),
            "debian" => Some(System::Debian),
            "fedora" => Some(System::Fedora),
            "arch" => Some(System::Arch),
            _ => None,
        });
        known.unwrap_or(System::Other)
    }

    fn advice(self, browser: &Browser) -> String {
        let Packages { debian, fedora, arch, alternate_answers } = browser.packages;
        let action = match self {
            System::Ubuntu => format!("run `sudo snap install {}`", browser.snap.name),
            System::Debian => format!("run `sudo apt-get install {debian}`"),
            System::Fedora => format!("run `sudo dnf install {fedora}`"),
            System::Arch => format!("run `sudo pacman -S {arch}`"),
            System::Other => format!("install {alternate_answers}"),
        };
        format!("{} is missing: {action}, or set {}.", browser.name, browser.variables())
    }
}

pub(super) fn install_or_advise(shell: &Shell, browser: &Browser) -> Result {
    install_on_debian(shell, browser.name, &[browser.packages.debian])
        .unwrap_or_else(|| Err(System::of_this_machine().advice(browser)))
}

/// Installs the first of `choices` that works, each a list of packages. Returns `None` on another
/// system, if that would need a password, or if the user does not agree.
pub(super) fn install_on_debian(shell: &Shell, name: &str, choices: &[&str]) -> Option<Result> {
    let (packages, others) = choices.split_first()?;
    let has_apt = System::of_this_machine() == System::Debian && shell.which("apt-get").is_some();
    let sudo = has_apt.then(|| root_prefix(shell)).flatten()?;
    if !is_ci() && !confirm(&format!("{name} is missing. Install {packages} with apt-get?")) {
        return None;
    }
    report(&format!("{name} is missing. Installing {packages} with apt-get."));
    let apt = |words: &str| {
        let line = format!("{sudo}env DEBIAN_FRONTEND=noninteractive apt-get {words}");
        let mut words = line.split(' ');
        install(packages, &mut shell.command(words.next().unwrap_or_default(), words))
    };
    let add = |packages: &str| apt(&format!("install -y --no-install-recommends {packages}"));
    let add_another = |why| if others.iter().any(|it| add(it).is_ok()) { Ok(()) } else { Err(why) };
    Some(apt("update").and_then(|()| add(packages).or_else(add_another)))
}

/// Asks the user a question. Without a terminal, the answer is no.
fn confirm(question: &str) -> bool {
    if !io::stdin().is_terminal() {
        return false;
    }
    eprint!("{question} [y/N] ");
    reads_yes(io::stdin().lock())
}

fn reads_yes(input: impl BufRead) -> bool {
    let Some(Ok(answer)) = input.lines().next() else { return false };
    matches!(answer.trim().to_lowercase().as_str(), "y" | "yes")
}

/// Returns the words that run a command as root, or `None` if that would need a password.
fn root_prefix(shell: &Shell) -> Option<&'static str> {
    if shell.try_output("id", &["-u"]).is_some_and(|id| id.trim() == "0") {
        return Some("");
    }
    shell.try_output("sudo", &["-n", "true"]).map(|_| "sudo -n ")
}

#[cfg(test)]
mod tests {
    use super::{System, reads_yes};
    use crate::browser::{CHROMIUM, FIREFOX};

    #[test]
    fn only_a_yes_allows_an_installation() {
        for answer in ["y\n", " Yes\r\n"] {
            assert!(reads_yes(answer.as_bytes()), "{answer:?}");
        }
        for answer in ["", "\n", "n\ny\n", "yesterday\n"] {
            assert!(!reads_yes(answer.as_bytes()), "{answer:?}");
        }
    }

    #[test]
    fn each_system_is_told_its_own_packages() {
        for (os_release, chromium, firefox) in [
            ("VERSION_ID=\"12\"\nID=debian", "chromium-driver", "apt-get install firefox-esr"),
            ("ID=ubuntu\nID_LIKE=debian", "snap install chromium", "snap install firefox"),
            ("ID_LIKE=\"ubuntu debian\"\nID=pop", "snap install chromium", "snap install firefox"),
            ("ID=fedora", "dnf install chromium chromedriver", "dnf install firefox"),
            ("ID=manjaro\nID_LIKE=arch", "pacman -S chromium", "pacman -S firefox"),
            ("", "chrome-for-testing", "install Firefox"),
        ] {
            let system = System::parse(os_release);
            assert!(system.advice(&CHROMIUM).contains(chromium), "{os_release}");
            assert!(system.advice(&FIREFOX).contains(firefox), "{os_release}");
        }
    }
}
