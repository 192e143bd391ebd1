"""Runs every case at two sizes, and judges how its cost grows."""

import re
import time

import fix_cases
import operator_cases
import service_cases
import session_cases
import sweep_cases
import trader_cases
from case_runner import ROUTES, CaseRunner
from cpu_meter import Cost
from sized_venue import Size, SizedVenue

USUAL = Size(symbols=200, contracts=10, assets=50, accounts=1000, open_orders=20_000, trades=5000)
FACTOR = 10
# A linear cost grows tenfold. Colder caches and deeper trees may double any cost, and waking threads adds noise.
TOLERANCE, NOISE_US = 2.5, 300
MAX_HOLD_US = 20_000
NOT_REQUESTS = ("the first start", "a restart", "an idle second")  # these may grow with the state
# A change of the map publishes the whole map to every node and edge, so the map counts as its response.
MAP_CHANGES = {route for route in ROUTES if re.fullmatch("(POST|PUT|DELETE) /coordinator/v1/(cluster.*|move|owner|placement|symbol)", route)}


def measure_start(run: CaseRunner, case: str) -> None:
    run.venue.start()
    run.meter.watch([run.venue.processes["exchange"].running.pid])
    run.meter.costs[case].calls.append(run.meter.read_at_rest())


def idle_second() -> bytes:
    time.sleep(1)
    return b""


def measure_all(program: str, size: Size, rounds: int) -> dict[str, Cost]:
    with SizedVenue(program, {"engine.max_symbols": 4096, "engine.max_assets": size.assets + 3 * rounds}) as venue:
        run = CaseRunner(venue, rounds)
        venue.start_auth()
        measure_start(run, "the first start")
        venue.fill(size)
        for asset in range(4, size.assets + 1):
            venue.ask("admin", "PUT /admin/v1/custody/terms", asset=f"A{asset}", network="PLAY")
        venue.processes["exchange"].stop()
        venue.run("inspect", "liabilities", venue.data, "--roots", venue.folder / "roots.json")
        measure_start(run, "a restart")
        venue.ask("maker", "GET /sapi/v1/account/liabilityProof")  # starts a thread
        run.watch()
        for _ in range(2):  # password hashes are slow, and limited for each address
            service_cases.new_user(run)
        for cases in rounds * (trader_cases.ROUNDS + operator_cases.ROUNDS + session_cases.ROUNDS + fix_cases.ROUNDS):
            cases(run)
        trader_cases.other_reads(run)
        with session_cases.over_websockets(run):
            for cases in (*rounds * (trader_cases.spot_orders, trader_cases.futures_orders), trader_cases.other_reads):
                cases(run)
        service_cases.records_in_the_log(run)
        run.measure("an idle second", idle_second)
        for _ in range(min(rounds, 3)):
            sweep_cases.sweeps(run)
        service_cases.start_coordinator(run)
        run.watch()
        for cases in (*rounds * (service_cases.map_changes, service_cases.map_reads), service_cases.aborted_moves):
            cases(run)
        if missing := run.without_case():
            raise RuntimeError(f"no case measures {', '.join(missing)}")
        run.meter.watch([])
        for case in MAP_CHANGES:
            run.meter.costs[case].response_bytes += run.meter.costs["GET /coordinator/v1/map"].response_bytes
        return run.meter.costs


def faults_of(case: str, usual: Cost, large: Cost) -> list[str]:
    is_request = case not in NOT_REQUESTS
    allowed = max(1, large.response_bytes / max(1, usual.response_bytes)) if is_request else FACTOR
    grows = large.cpu_us.total() > TOLERANCE * allowed * usual.cpu_us.total() + NOISE_US
    return ["GROWS"] * grows + ["HOLDS"] * (is_request and large.hold_us > MAX_HOLD_US)


def compare_sizes(program: str, rounds: int) -> bool:
    usual, large = (measure_all(program, size, rounds) for size in (USUAL, USUAL.times(FACTOR)))
    print(f"{USUAL}, and {FACTOR} times that\n{'case':58} {'CPU µs':>17} {'response bytes':>19} {'hold µs':>8}  busiest threads, µs")
    faults = {case: faults_of(case, usual[case], large[case]) for case in usual}
    for case in sorted(usual, key=lambda case: (faults[case], case)):
        one, ten = usual[case], large[case]
        threads = ", ".join(f"{name} {spent}" for name, spent in ten.cpu_us.most_common(3))
        print(f"{case:58} {one.cpu_us.total():8} {ten.cpu_us.total():8} {one.response_bytes:9} {ten.response_bytes:9} {ten.hold_us:8}  {threads}", *faults[case])
    longest = max(large.keys() - NOT_REQUESTS, key=lambda case: large[case].hold_us)
    print(f"{len(faults)} cases, {sum(map(bool, faults.values()))} with a fault. "
          f"Longest hold: {large[longest].hold_us / 1000:.1f} ms, by {longest} (target: {MAX_HOLD_US // 1000} ms)")
    return not any(faults.values())
