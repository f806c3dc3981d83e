# Decides how much is optimised.
#
# Packages and installations are compiled with -O2. The preset `release`, which `make run`
# and the tests use, compiles all of messages, storage, cluster, actors, configs and apps
# with -O1. Most of the folder tests is compiled with -O0 (precompiled.cmake).
option(JINDOU_QUICK_BUILD "Optimise less, to compile faster" OFF)
if(JINDOU_QUICK_BUILD)
  set(CMAKE_CXX_FLAGS_RELEASE -O1)
  target_compile_definitions(jindou_flags INTERFACE JINDOU_QUICK_BUILD)
endif()

# Each inlined copy of a function is optimised again. Most copies of larger functions
# sit on paths that handle errors, where they only make the code longer. With -O2,
# these flags save about 15 % of the compile time and 20 % of the size.
if((JINDOU_QUICK_BUILD OR JINDOU_SANITIZE) AND CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  target_compile_options(
    jindou_flags
    INTERFACE "SHELL:-mllvm -inline-threshold=40" # 225 by default, 50 with -Os
              "SHELL:-mllvm -inlinehint-threshold=75" # declared `inline`; 325
              "SHELL:-mllvm -inline-cold-callsite-threshold=0" # stack unwinding; 45
  )
elseif(JINDOU_QUICK_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  target_compile_options(jindou_flags INTERFACE -fno-inline-functions-called-once
                                                --param=early-inlining-insns=2)
endif()
