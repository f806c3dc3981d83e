#include "tests/support/paths.hpp"

namespace jindou::test {

std::string in_source(std::string_view path) {
  return std::string{JINDOU_SOURCE_DIR "/"}.append(path);
}

std::string in_build(std::string_view path) {
  return std::string{JINDOU_BUILD_DIR "/"}.append(path);
}

} // namespace jindou::test
