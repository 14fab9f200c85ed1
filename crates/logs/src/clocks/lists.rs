//! Finds the host that belongs to each position in a list clock. A list clock is a vector clock
//! that is written without host names, such as `[1, 0]`.

use crate::entry::{Entry, excerpt};
use crate::hosts::{Hosts, name_order};
use crate::notes::Notes;
use sim::sorted::sort_by_key;

/// Maximum number of positions in a list clock that are matched to hosts. Later positions are
/// ignored.
const WIDTH_MAX: usize = 256;

/// Fills in the host names of all clocks that are written as lists. A position can belong to a host
/// only if the count at that position is positive and increases with each of the host's events. If
/// some host cannot be given a position, all list clocks are removed.
///
/// Returns the hosts in the order of their positions.
pub(crate) fn name_components(
    entries: &mut [Entry],
    hosts: &Hosts,
    notes: &mut Notes,
) -> Vec<String> {
    let is_list = |entry: &Entry| entry.clock.iter().flatten().any(|(name, _)| name.is_empty());
    let lists: Vec<usize> = (0..entries.len()).filter(|at| is_list(&entries[*at])).collect();
    let counts = |at: usize| entries[at].clock.as_deref().unwrap_or_default();
    let Some(width) = lists.iter().map(|at| counts(*at).len()).max() else { return Vec::new() };
    let mut fits = vec![vec![true; width.min(WIDTH_MAX)]; hosts.count];
    let mut previous: Vec<&[(String, u64)]> = vec![&[]; hosts.count];
    for at in &lists {
        let (host, clock) = (hosts.of_entry[*at] as usize, counts(*at));
        let count =
            |clock: &[(String, u64)], position: usize| clock.get(position).map_or(0, |it| it.1);
        for (position, fits) in fits[host].iter_mut().enumerate() {
            *fits &= count(clock, position) > count(previous[host], position);
        }
        previous[host] = clock;
    }
    let names = hosts.names(entries);
    let mut unassigned: Vec<usize> =
        (0..hosts.count).filter(|it| !previous[*it].is_empty()).collect();
    sort_by_key(&mut unassigned, |host| name_order(names[*host]));
    let mut owners: Vec<Option<String>> = vec![None; width];
    let (mut guesses, mut is_possible) = (0, unassigned.len() <= width.min(WIDTH_MAX));
    while is_possible && !unassigned.is_empty() {
        let open_positions = |host: usize| {
            let positions = fits[host].iter().zip(&owners).enumerate();
            positions
                .filter(|(_, (fits, owner))| **fits && owner.is_none())
                .map(|(position, _)| position)
        };
        // Prefer a host that has only one possible position left. Otherwise guess that the
        // positions follow the order of the hosts' names.
        let forced = unassigned.iter().position(|host| open_positions(*host).count() == 1);
        guesses += usize::from(forced.is_none());
        let host = unassigned.remove(forced.unwrap_or(0));
        let position = open_positions(host).next();
        match position {
            Some(position) => owners[position] = Some(names[host].to_string()),
            None => is_possible = false,
        }
    }
    let listed = owners.iter().take(12).map(|it| it.as_deref().map_or("?".to_string(), excerpt));
    let listed = listed.collect::<Vec<String>>().join(", ") + if width > 12 { ", …" } else { "" };
    notes.add_general(match (is_possible, guesses) {
        (false, _) => format!(
            "The clocks are lists, and it is unclear which position counts which host. All {} are \
             left out. Write them as {{\"host\": 1}}.",
            lists.len()
        ),
        (true, 0) => format!("The positions in the clocks are read as [{listed}]."),
        (true, _) => format!(
            "The positions in the clocks are read as [{listed}]. That is a guess for {guesses} of \
             them."
        ),
    });
    for at in lists {
        let clock = entries[at].clock.take().filter(|_| is_possible);
        let named = |clock: Vec<(String, u64)>| {
            let pairs = owners.iter().zip(clock);
            pairs.filter_map(|(owner, (_, count))| Some((owner.clone()?, count))).collect()
        };
        entries[at].clock = clock.map(named);
    }
    owners.into_iter().flatten().filter(|_| is_possible).collect()
}
