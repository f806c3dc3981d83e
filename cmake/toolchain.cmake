# Compiler flags, ccache, sanitizers and the allocator.

add_library(jindou_flags INTERFACE)
target_compile_options(jindou_flags INTERFACE -fno-omit-frame-pointer)
# std::stable_sort of libstdc++ 12 and the HTTP client each need a deprecated function.
set(warnings -Wall -Wextra -Wpedantic -Wconversion -Werror -Wno-sign-conversion
             -Wno-deprecated-declarations)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  # A warning must not stop the build of a user. scripts/lint/lint.sh makes it an error.
  list(REMOVE_ITEM warnings -Werror)
  target_compile_options(
    jindou_flags
    INTERFACE ${warnings}
              # It takes each source of a batch for a header.
              -Wno-subobject-linkage
              # It gives false alarms for std::optional and std::variant.
              -Wno-maybe-uninitialized
              # It gives false alarms for an assertion of GoogleTest after an `if`.
              -Wno-dangling-else
              # It gives a false alarm for each coroutine that Asio allocates.
              -Wno-mismatched-new-delete
              # GCC saves time if it collects its garbage only from 1 GiB on.
              --param=ggc-min-heapsize=1048576)
  # In a batch, GCC 16 crashes in the check for -Wsubobject-linkage, even if that warning is off.
  # The cause is a coroutine that keeps a pointer to a function or to a member, whose type names a
  # class of an anonymous namespace. The check skips a coroutine that is in such a namespace itself,
  # or in a system header. So move it there, or see the pragma in actors/http/api/steps.hpp.

  # After a precompiled header, it rejects an intrinsic in a build without optimisation.
  set_source_files_properties(messages/wire/avx2_lanes.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
else()
  # Valgrind 3.19 cannot read DWARF 5 of clang, nor ccache keep a precompiled header with a
  # time in it. CAF's macros for type ids use __COUNTER__.
  target_compile_options(
    jindou_flags INTERFACE ${warnings} -Wno-c2y-extensions -fdebug-default-version=4
                           "SHELL:-Xclang -fno-pch-timestamp")
  if(NOT CMAKE_UNITY_BUILD) # in a batch, names would shadow those of other files
    target_compile_options(jindou_flags INTERFACE -Wshadow)
  endif()
endif()
# Without optimisation, libstdc++ 16 turns its assertions on. CAF dereferences a null pointer to
# an empty tuple when it spawns a function without arguments.
target_compile_definitions(jindou_flags INTERFACE _GLIBCXX_NO_ASSERTIONS)
target_compile_definitions(jindou_flags INTERFACE BOOST_ASIO_NO_DEPRECATED
                                                  BOOST_ASIO_SEPARATE_COMPILATION
                                                  BOOST_BEAST_SEPARATE_COMPILATION)

if(CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64)
  # A fused multiply-add rounds differently, so nodes of two architectures would disagree.
  # The other flags avoid two faults of the Cortex-A53, as Debian's g++ does by default.
  target_compile_options(jindou_flags INTERFACE -ffp-contract=off -mfix-cortex-a53-835769)
  target_link_options(jindou_flags INTERFACE LINKER:--fix-cortex-a53-843419)
endif()

option(JINDOU_SANITIZE "AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
option(JINDOU_THREAD_SANITIZER "ThreadSanitizer, also for CAF" OFF)
if(JINDOU_SANITIZE)
  add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all
                      -fno-sanitize=null)
  # `char` is unsigned on arm64. So the tests on x86-64 cover both kinds.
  add_compile_options(-funsigned-char)
  if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    add_compile_options(-fsanitize-ignorelist=${CMAKE_CURRENT_LIST_DIR}/sanitizer_ignorelist.txt)
  endif()
  add_link_options(-fsanitize=address,undefined)
elseif(JINDOU_THREAD_SANITIZER)
  add_compile_options(-fsanitize=thread)
  add_link_options(-fsanitize=thread)
else()
  find_library(JINDOU_JEMALLOC jemalloc) # measured: twice the message rate
endif()
if(JINDOU_FUZZ OR NOT JINDOU_SANITIZE)
  # With a section for each function and variable, a linker can drop the unused ones.
  target_compile_options(jindou_flags INTERFACE -ffunction-sections -fdata-sections)
endif()

# The compiler takes 5 to 10 % less time with jemalloc and huge pages.
find_library(JINDOU_COMPILER_ALLOCATOR jemalloc)
set(launcher env)
if(JINDOU_COMPILER_ALLOCATOR)
  list(APPEND launcher LD_PRELOAD=${JINDOU_COMPILER_ALLOCATOR} MALLOC_CONF=thp:always)
endif()
set(jindou_launcher_without_cache ${launcher})
find_program(JINDOU_CCACHE ccache)
if(JINDOU_CCACHE)
  # Without a run of the preprocessor; the sloppiness is what precompiled headers need.
  # All checkouts share the objects, so no source or definition may contain an absolute path.
  list(APPEND launcher CCACHE_DEPEND=1 "CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}" CCACHE_PCH_EXTSUM=1
       CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime
       ${JINDOU_CCACHE})
endif()
set(CMAKE_UNITY_BUILD_RELOCATABLE ON)
set(CMAKE_CXX_COMPILER_LAUNCHER ${launcher})
# Stacks have names of functions either way; their lines cost compile time.
set(CMAKE_CXX_FLAGS_RELEASE "-O2")
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O2 -g1")
set(CMAKE_CXX_FLAGS_DEBUG "-O0 -g")

# Asio and Beast, compiled once: whoever includes them links this.
add_library(jindou_asio STATIC EXCLUDE_FROM_ALL
                               "${PROJECT_SOURCE_DIR}/cmake/asio.cpp")
target_link_libraries(jindou_asio PUBLIC jindou_flags Boost::headers)
