# What `./dev test all` needs in addition to environment-test.yml, from conda-forge.
# conda-forge has no HAProxy, Chromium, iproute2 or nftables: the tests that use them need the system's own.
# Size: about 30 MB to download
name: lockstep
channels:
  - conda-forge
  - nodefaults
dependencies:
  - etcd >=3.4
  - strace
