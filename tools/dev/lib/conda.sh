# shellcheck shell=bash
# Dependencies from conda-forge in build/conda, for a user without root or a system without apt.

conda_tool() { command -v micromamba || command -v mamba || command -v conda; }
uses_conda() { [ -f build/conda/environment.yml.done ]; }

conda_install() {  # environment-file [folder]
  local tool home=${2:-build/conda}
  tool=$(conda_tool) || fail "$home needs more packages, but micromamba, mamba and conda are not on the PATH"
  say "installing from conda-forge into $home: $1, $(sed -n 's/^# Size: //p' "$1")"
  sed -n '/^dependencies:/,$s/^ *- *\([a-z0-9_+-]*\).*/\1/p' "$1" | xargs | fold -s -w 110 | sed 's/^/   /'
  local verb=(env create)
  if [ -d "$home/conda-meta" ]; then
    if [ "${tool##*/}" = micromamba ]; then verb=(install); else verb=(env update); fi
  fi
  CONDA_ALWAYS_YES=true MAMBA_ALWAYS_YES=true quietly conda "$tool" "${verb[@]}" --prefix "$PWD/$home" --file "$1" ||
    fail "$tool could not install $1; its output is in build/logs/conda.log"
}

# Sets the build's environment. Conda's own activation would also set compiler flags that differ from ours.
conda_activate() {
  local prefix=$PWD/build/conda
  export PATH=$prefix/bin:$PATH CMAKE_PREFIX_PATH=$prefix PKG_CONFIG_PATH=$prefix/lib/pkgconfig:$prefix/share/pkgconfig JAVA_HOME=$prefix/lib/jvm
  export CXX=$prefix/bin/c++ CC=$prefix/bin/cc LDFLAGS="-L$prefix/lib -Wl,-rpath,$prefix/lib"
}

conda_provide() {  # environment-file
  unless_done "build/conda/$1.done" "$1" -- conda_install "$1"
  conda_activate
}
