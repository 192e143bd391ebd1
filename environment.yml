# What `./dev demo` needs, from conda-forge, for a machine without root, apt or recent tools. `./dev` creates this environment by itself.
# Size: about 610 MB to download, 2.4 GB on disk
name: lockstep
channels:
  - conda-forge
  - nodefaults
dependencies:
  # Build tools
  - gxx =16
  - binutils
  - cmake >=4.4
  - ninja
  - ccache
  - lld
  - make  # GCC links the engine on several cores with it
  - pkg-config
  - python =3.14  # as in .python-version
  # Java generates the codecs and runs Aeron; Maven downloads their jars.
  - openjdk =25
  - maven
  # The web page
  - nodejs >=26
  # Libraries
  - cli11
  - expat
  - fmt
  - libboost-devel >=1.81  # only its headers are used, but CMake needs its package file
  - libcurl >=7.88
  - libsodium
  - libxcrypt
  - libsqlite
  - openssl >=3
  - prometheus-cpp
  - rapidjson
  - rocksdb
  - tomlplusplus
  - zlib
  - zstd
  # The README's first order
  - curl
