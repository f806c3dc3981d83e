# The preset `tsan`: ThreadSanitizer for the product, and for CAF. Debian's libraries lack
# it, so the sanitizer would not see how a mailbox orders the steps of two actors.
# scripts/checks/tsan.sh fetches the sources. The headers stay those of libcaf-dev.
find_package(Threads REQUIRED)
find_package(OpenSSL REQUIRED)
foreach(lib core io openssl)
  file(GLOB_RECURSE sources "${PROJECT_BINARY_DIR}/caf-source/libcaf_${lib}/src/*.cpp")
  if(NOT sources)
    message(FATAL_ERROR "The sources of CAF are missing. Run `make tsan`.")
  endif()
  add_library(caf_${lib} STATIC EXCLUDE_FROM_ALL ${sources})
  set_target_properties(caf_${lib} PROPERTIES CXX_STANDARD 11)
  target_compile_options(caf_${lib} PRIVATE -w)
  add_library(CAF::${lib} ALIAS caf_${lib})
endforeach()
# It defines the same local names as another source.
set_source_files_properties("${PROJECT_BINARY_DIR}/caf-source/libcaf_io/src/io/network/native_socket.cpp"
                            PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# After a failed send, CAF passes on a variable that has no value. If clang sees that in one unit,
# it removes the branch, and the node crashes when a peer dies.
target_compile_options(caf_io PRIVATE -ftrivial-auto-var-init=zero)
target_compile_definitions(caf_core INTERFACE CAF_ENABLE_TYPE_ID_CHECKS)
target_link_libraries(caf_core PUBLIC Threads::Threads)
target_link_libraries(caf_io PUBLIC caf_core)
target_link_libraries(caf_openssl PUBLIC caf_io OpenSSL::SSL)
