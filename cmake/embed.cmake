# Compiles a file into a target. The generated source defines
# `std::string_view <function>()`, which `header` declares. It holds the bytes as
# an array, because compilers limit the length of a string literal.
function(jindou_embed target file)
  cmake_parse_arguments(EMBED "" "HEADER;FUNCTION" "" ${ARGN})
  set(path "${PROJECT_SOURCE_DIR}/${file}")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${path}")
  file(READ "${path}" bytes HEX)
  string(REGEX REPLACE ".." "'\\\\x\\0'," bytes "${bytes}")
  set(source "${CMAKE_BINARY_DIR}/embedded/${file}.cpp")
  # Writes only when the content differs, so that nothing is compiled again.
  file(CONFIGURE OUTPUT "${source}" @ONLY CONTENT [[
#include "@EMBED_HEADER@"

std::string_view @EMBED_FUNCTION@() {
  static constexpr char bytes[]{@bytes@};
  return {bytes, sizeof bytes};
}
]])
  target_sources(${target} PRIVATE "${source}")
endfunction()
