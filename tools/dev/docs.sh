# shellcheck shell=bash
# ./dev docs: builds the documentation site. A broken link or anchor, or a page missing from the navigation, fails the build.
source tools/dev/lib/common.sh
source tools/dev/lib/needs.sh
source tools/dev/lib/clients.sh

is_at_least 3.14 python3 --version || provide_tools
provide_python_packages MkDocs build/mkdocs python3 tools/site/requirements.txt
say "building the documentation site"
quietly site env NO_MKDOCS_2_WARNING=1 build/mkdocs/bin/mkdocs build --strict || fail "the site could not be built; the output is in build/logs/site.log"
echo "   to browse it: python3 -m http.server --bind 127.0.0.1 --directory build/site"
echo "the site is in build/site"
