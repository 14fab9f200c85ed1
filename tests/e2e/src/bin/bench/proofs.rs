//! Measures how long the page takes to prove that an exercise has no solution below its par.
//!
//! The page does not repeat a proof that `exercises.txt` declares. So each of those exercises is
//! opened as a custom exercise, already solved, and the "Can it be done with N?" button is pressed.

use e2e::Page;

use crate::table::Row;

const ROUNDS: usize = 3;

/// The exercises with a proved par: the id, and a link with the same task and a solution.
const SOLVED: [(&str, &str); 6] = [
    (
        "choose-quorum",
        "quorum?n=5&r=3&w=3&latency=constant&skip=all\
         &given=1ms.crash.D~2ms.crash.E~6ms.write.A.penicillin~40ms.read.C\
         &goal=keep.fresh~least.writes.1~least.reads.1&may=set.r:5,w:1",
    ),
    (
        "even-move",
        "sharding?placement=ring&vnodes=100&carts=1000&latency=constant&skip=all\
         &given=200ms.join.K.D&goal=most.moved.330~most.fullest.330\
         &may=set.placement:mod,vnodes:1",
    ),
    (
        "keep-both",
        "version-vector?scheme=dotted&resolve=merge-movements&warehouses=2&clerks=2&skip=all\
         &given=10ms.look.K1.A~12ms.look.K2.A~30ms.in.K1.A.20~44ms.out.K2.A.40~60ms.receive.B.5\
         &goal=keep.keeps~keep.stock&may=set.scheme:last-writer-wins,resolve:priority",
    ),
    (
        "last-piece",
        "version-vector?opening=1&skip=all&goal=break.not_oversold&may=ship.2\
         &do=10ms.ship.A.1~14ms.ship.B.1",
    ),
    (
        "slow-tail",
        "federated-query?execution=parallel&join=hash&hedge=p95&service=tail&latency=constant\
         &rows=40&workload=probe&asks=100\
         &goal=most.latency_p99_ms.90~most.sub_queries.450~least.answered.100\
         &may=set.execution:sequential,join:bind,hedge:off,workers",
    ),
    (
        "two-clerks",
        "version-vector?warehouses=2&clerks=2&skip=all&given=10ms.look.K1.A~12ms.look.K2.A\
         &goal=break.keeps~most.conflicts.0&may=in.1.K1~out.1.K2\
         &do=30ms.in.K1.A.20~44ms.out.K2.A.40",
    ),
];

/// Presses the button. Returns the time until the proof is shown, or `null` for another result.
const PROVE: &str = "const begin = performance.now();
    const place = document.querySelector('[data-test=fewer]');
    return new Promise((done) => {
        new MutationObserver(() => {
            if (place.textContent.includes('…')) return;
            done(place.textContent.includes('cannot be done') ? performance.now() - begin : null);
        }).observe(place, { subtree: true, childList: true, characterData: true });
        place.querySelector('[data-test=try-fewer]').click();
    })";

/// Times each proof, including the start of its worker.
pub fn measure(page: &Page) -> Result<Vec<Row>, String> {
    let row = |&(id, link): &(&str, &str)| {
        eprintln!("the page, proving the par of {id}");
        let once = |_| {
            page.visit(&format!("#/{link}"));
            page.wait_for("[data-test=try-fewer]");
            page.exec(PROVE).as_f64().ok_or_else(|| format!("The par of {id} was not proved."))
        };
        let times = (0..ROUNDS).map(once).collect::<Result<_, _>>()?;
        Ok(Row::new(&format!("proving the par of {id}"), "ms", times))
    };
    SOLVED.iter().map(row).collect()
}
