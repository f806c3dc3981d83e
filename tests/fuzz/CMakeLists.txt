# The preset `fuzz`: one program per target, with clang's libFuzzer. Elsewhere the targets
# run as test_fuzz, on their seeds (tests/CMakeLists.txt). Both link the same libraries.
include(sources.cmake)
jindou_test_support(stores support MAY_USE jindou_storage)

add_library(jindou_fuzz_targets STATIC ${sources})
target_link_libraries(jindou_fuzz_targets PUBLIC jindou_actors jindou_app_move jindou_cluster
                                                 jindou_configs jindou_test_paths jindou_test_stores)

add_library(jindou_fuzz_main OBJECT fuzz_main.cpp)
target_link_libraries(jindou_fuzz_main PUBLIC jindou_fuzz_targets)

add_custom_target(fuzzers)
foreach(target ${targets})
  add_executable(fuzz_${target} chosen_target.cpp)
  target_compile_definitions(fuzz_${target}
                             PRIVATE JINDOU_FUZZ_TARGET=jindou::fuzz::${target})
  target_link_libraries(fuzz_${target} PRIVATE jindou_fuzz_main)
  # Code that no target reaches would only slow down the comparison of coverage.
  target_link_options(fuzz_${target} PRIVATE -fsanitize=fuzzer -Wl,--gc-sections)
  set_target_properties(fuzz_${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY
                                                  "${CMAKE_BINARY_DIR}/bin")
  add_dependencies(fuzzers fuzz_${target})
endforeach()
