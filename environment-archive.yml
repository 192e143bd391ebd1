# The toolchain and libraries of the release archive, from conda-forge. The sysroot decides the oldest glibc that the archive runs on.
# The C++ libraries are pinned, because even a minor version can stop our code from compiling. The C libraries get each security fix.
# Size: about 450 MB to download, 2 GB on disk
name: lockstep-archive
channels:
  - conda-forge
  - nodefaults
dependencies:
  - gxx_linux-64 =16
  - sysroot_linux-64 =2.28
  - patchelf
  - pkg-config
  - openjdk =21  # only the archive's runtime: jlink cannot cut one from conda-forge's Java 25, which has no jmods
  - cli11 =2.7
  - expat
  - fmt =12.2
  - libboost-devel =1.91
  - libcurl >=7.88
  - libsodium
  - libxcrypt
  - libsqlite
  - openssl >=3,<4
  - prometheus-cpp =1.3
  - rapidjson =1.1
  - rocksdb =11.8
  - tomlplusplus =3.3
  - zlib
  - zstd
