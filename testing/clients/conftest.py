import gc

import pytest
from exchange import Exchange


def pytest_collection_finish():
    gc.freeze()  # otherwise every full garbage collection scans the imported clients again


@pytest.fixture(scope="module")
def exchange():
    running = Exchange()
    yield running
    assert running.stop() == 0
