//! The pseudocode that the page shows, adapted to the run's settings. The rules that can be
//! switched off are in `engine/algorithm.rs`.

use crate::engine::algorithm::{Line, RULES, switched_off};
use crate::{Disk, Merge, Topology, VectorClocks};
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;
use sim::Lines;

/// The event handlers of the listing. The text starts in the middle of the state section, because
/// `listing` prepends the state variables that depend on the merge rule.
///
/// A tag such as `# add-one` gives a line its id. `# +add-one` continues that line, and
/// `# -own-entry` marks the replacement that runs when the rule `own-entry` is off.
const HANDLERS: &str = "
  revision = 0
  upToDate[each neighbor] = true

on Like or Unlike:                          # on-like
  if Unlike and 0 likes shown: return       # +on-like
  i = my own entry                          # own-entry
  i = Server 1's entry                      # -own-entry
  clock[i] += 1                             # add-one
  if Like: likes[i] += 1                    # +add-one
  if Unlike: unlikes[i] += 1                # count-apart
  if Unlike: likes[i] -= 1                  # -count-apart
  changed()                                 # +add-one
  show sum(likes) - sum(unlikes)            # show-likes

on Sync:                                    # on-sync
  send State to all neighbors               # +on-sync

about every {gossip}:                       # send-again
  for each neighbor n:                      # +send-again
    if not upToDate[n]: send State to n     # +send-again

on State(msg) from n:                       # on-state
  order = compare(msg.clock, clock)         # by-entry
  order = compare the sums                  # -by-entry
  if order is NEWER or CONCURRENT:          # if-news
    clock = max(clock, msg.clock)           # keep-larger
    likes = max(likes, msg.likes)           # +keep-larger
    unlikes = max(unlikes, msg.unlikes)     # +keep-larger
    take msg as it is                       # -keep-larger
    changed()                               # +if-news
  upToDate[n] = (msg.clock == clock)        # +send-ack
  send Ack(msg.revision) to n               # send-ack

on Ack(r) from n:
  if r == revision:                         # ack-this-state
    upToDate[n] = true

compare(a, b):
  ahead = any a[i] > b[i]
  behind = any a[i] < b[i]
  if ahead and behind: return CONCURRENT
  if ahead: return NEWER
  if behind: return OLDER
  return EQUAL

changed():
  revision += 1
  upToDate[each neighbor] = false

## Server: comments (State carries them, too)
on NewComment(text):                        # on-comment
  c = Comment(text, after = all shown)      # +on-comment
  show c; changed()                         # +on-comment
  send c to all neighbors                   # +on-comment

on Comment(c):
  wait until all of c.after are shown       # show-in-order
  show c; changed()

## Server: the event clock (more detail)
before every event:
  if it is a message m:                     # +merge-clock
    events = max(events, m.events)          # merge-clock
  events[me] += 1                           # count-events

before sending a message m:
  m.events = events                         # send-clock";

const WITHOUT_GOSSIP: &str = "
  if gossip is on:
    upToDate[n] = (msg.clock == clock)      # +send-ack
    send Ack(msg.revision) to n             # send-ack";

const FORWARD_COMMENT: &str = "
  if c is new: send it to the others
  wait until all of c.after are shown       # show-in-order";

const ON_RESTART: &str = "
on Restart:  // the disk is lost            # +new-entry
  my own entry = a new entry                # new-entry";

/// The pseudocode for the like count under a merge rule other than `per-slot-max`. It replaces the
/// PN-Counter lines of the default listing.
struct LikesPseudocode {
    state: &'static str,
    like: &'static str,
    unlike: &'static str,
    show: &'static str,
    merge: &'static str,
}

impl LikesPseudocode {
    fn of(merge: Merge) -> Option<LikesPseudocode> {
        match merge {
            Merge::PerSlotMax => None,
            Merge::SetOfUsers => Some(LikesPseudocode {
                state: "likes = empty set  // OR-Set",
                like: "likes.add(user, new tag)",
                unlike: "remove the user's tags",
                show: "show likes.size",
                merge: "likes = union, less removed tags",
            }),
            Merge::LastWriterWins => Some(LikesPseudocode {
                state: "likes = (0, no time)  // LWW",
                like: "write (count + 1, now)",
                unlike: "write (count - 1, now)",
                show: "show the latest count",
                merge: "likes = the later of the two",
            }),
            Merge::Add => Some(LikesPseudocode {
                state: "likes = 0",
                like: "likes += 1",
                unlike: "likes -= 1",
                show: "show likes",
                merge: "likes += msg.likes",
            }),
        }
    }

    fn apply(&self, code: &mut Pseudocode<Line>) {
        let LikesPseudocode { like, unlike, show, merge, .. } = self;
        let click = [
            "  clock[i] += 1 # add-one",
            &format!("  if Like: {like} # +add-one"),
            &format!("  if Unlike: {unlike} # +add-one"),
            "  changed() # +add-one",
        ];
        let merge = [
            "    clock = max(clock, msg.clock) # keep-larger",
            &format!("    {merge} # +keep-larger"),
            "    take msg as it is # -keep-larger",
        ];
        code.remove(Line::CountApart);
        code.replace(Line::AddOne, &click.join("\n"));
        code.reword(Line::ShowLikes, show);
        code.replace(Line::KeepLarger, &merge.join("\n"));
    }
}

/// Builds the listing for the given settings.
pub(crate) fn listing(lesson: &VectorClocks) -> Algorithm {
    let state = "## Server: likes\nstate:\n  // one entry for each server";
    let mut code = Pseudocode::parse(state, &RULES, switched_off(lesson));
    if let Some(likes) = LikesPseudocode::of(lesson.merge) {
        code.append(&format!("  clock = [0, ..., 0]\n  {}{HANDLERS}", likes.state));
        likes.apply(&mut code);
    } else {
        code.append(&format!("  clock, likes, unlikes = [0, ..., 0]{HANDLERS}"));
    }
    if lesson.gossip.is_none() {
        code.reword(Line::SendAgain, "periodically:");
        code.replace(Line::SendAck, WITHOUT_GOSSIP);
    }
    if lesson.topology != Topology::Full {
        code.replace(Line::ShowInOrder, FORWARD_COMMENT);
    }
    if lesson.disk == Disk::Lost {
        code.add_after_handler(Line::AckThisState, ON_RESTART);
    }
    let asides = [Line::MergeClock, Line::CountEvents, Line::SendClock, Line::ShowLikes]
        .into_iter()
        .fold(Lines::from(Line::SendAck), |all, line| all.with(line.into()));
    code.finish(asides)
}

/// The line that each story part is about, by part id. `""` means that the part is about no code.
pub(crate) const PART_LINES: &[(&str, &str)] = &[
    ("own-entry", "add-one"),
    ("other-entry", "add-one"),
    ("travels", "on-sync"),
    ("compare", "if ahead and behind: return CONCURRENT"),
    ("maximum", "keep-larger"),
    ("catch-up", "if ahead: return NEWER"),
    ("repeat", "return EQUAL"),
    ("shared-like", "keep-larger"),
    ("two-more", "add-one"),
    ("counted-twice", "keep-larger"),
    ("safe-merge", ""),
];
