# These .def files have a help text beside each declaration. Nearly all sources need the
# declarations, and few need the texts. So headers include copies without the texts, and a
# change of a text compiles one unit.

set(generated "${CMAKE_BINARY_DIR}/generated")
target_include_directories(jindou_flags INTERFACE "${generated}")

# Writes `copy` with the preprocessor, unless it is up to date. Each further argument
# defines a macro as itself with fewer arguments, which the preprocessor expands only once.
function(jindou_without_help source copy)
  set(source "${PROJECT_SOURCE_DIR}/${source}")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${source}")
  list(TRANSFORM ARGN PREPEND -D)
  execute_process(COMMAND "${CMAKE_CXX_COMPILER}" -E -P -undef -x c++ -std=c++${CMAKE_CXX_STANDARD} ${ARGN} "${source}"
                  OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
  # A longer help text must not change the empty lines.
  string(REGEX REPLACE "[ \n]*\n[ \n]*" "\n" text "${text}")
  file(CONFIGURE OUTPUT "${generated}/${copy}" CONTENT "@text@" @ONLY)
endfunction()

jindou_without_help(
  messages/options.def messages/options_without_help.def
  "JINDOU_SECTION(member,name,help,options)=JINDOU_SECTION(member, options)"
  "JINDOU_OPTION(type,member,by_default,...)=JINDOU_OPTION(type, member, by_default)")
jindou_without_help(messages/metrics/counters.def messages/metrics/counters_without_help.def
                    "JINDOU_COUNTER(id,name,help)=JINDOU_COUNTER(id)")
jindou_without_help(messages/basics/causes.def messages/basics/causes_without_help.def
                    "JINDOU_RULE(id,name,...)=JINDOU_RULE(id, name)" "JINDOU_CAUSE(...)=" "JINDOU_CAUSES(...)=")
