# The toolchain and libraries of the release archive, from conda-forge. The sysroot decides the oldest glibc that the archive runs on.
# Size: about 450 MB to download, 2 GB on disk
name: lockstep-archive
channels:
  - conda-forge
  - nodefaults
dependencies:
  - gxx_linux-64 =14
  - sysroot_linux-64 =2.28
  - patchelf
  - pkg-config
  - openjdk =21
  - cli11
  - expat
  - fmt
  - libboost-devel >=1.81
  - libcurl >=7.88
  - libsodium
  - libsqlite
  - openssl >=3,<4
  - prometheus-cpp
  - rapidjson
  - rocksdb
  - tomlplusplus
  - zlib
  - zstd
