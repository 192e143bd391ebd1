# What `./dev test` needs in addition to environment.yml, from conda-forge.
# Size: under 1 MB to download
name: lockstep
channels:
  - conda-forge
  - nodefaults
dependencies:
  - gtest  # with gmock
