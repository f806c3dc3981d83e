# Says which sources of the product a unity build compiles as one unit.
#
# A source belongs to the unit of the longest folder below that contains it. All other sources
# of a library are one unit. So a new source changes only its own unit. Each unit instantiates the
# same large templates again, so give a unit about 50 to 80 sources, and split it beyond that.
set(jindou_units
    "messages/catalog messages/chat messages/log messages/tables"
    "storage/backup"
    "storage/backup/offsite"
    "storage/state"
    "storage/chat"
    "storage/chat/history storage/chat/search storage/chat/streams storage/chat/users"
    "actors/basics/moderation actors/basics/text"
    "actors/pools"
    "actors/node_api actors/http/server actors/services"
    "actors/http/api actors/http/webhooks"
    "actors/inspection"
    "actors/chat"
    "actors/chat/push actors/chat/reminders actors/chat/presence"
    "actors/chat/history actors/chat/conversations actors/chat/streams"
    "actors/chat/groups actors/chat/users actors/chat/invites"
    "actors/chat/files actors/buckets"
    "apps/node/backup apps/node/commands"
    "apps/node/wiring apps/node/move apps/node/repair")

# The preset `asan` is built once for CI, which is quicker with a few very large batches.
option(JINDOU_UNITS_BY_FOLDER "Group the sources of a unity build by their folders" ON)

foreach(unit IN LISTS jindou_units)
  string(REGEX MATCHALL "[^ \n]+" folders "${unit}")
  list(GET folders 0 first)
  foreach(folder IN LISTS folders)
    if(NOT IS_DIRECTORY "${PROJECT_SOURCE_DIR}/${folder}")
      message(FATAL_ERROR "cmake/units.cmake names the folder ${folder}, which does not exist")
    endif()
    string(MAKE_C_IDENTIFIER "${first}" "jindou_unit_of_${folder}")
  endforeach()
endforeach()

function(jindou_units_by_folder target)
  if(NOT JINDOU_UNITS_BY_FOLDER)
    return()
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  get_target_property(sources ${target} SOURCES)
  foreach(source IN LISTS sources)
    file(RELATIVE_PATH folder "${PROJECT_SOURCE_DIR}" "${source}")
    while(folder AND NOT DEFINED "jindou_unit_of_${folder}")
      cmake_path(GET folder PARENT_PATH folder)
    endwhile()
    set(unit rest)
    if(folder)
      set(unit "${jindou_unit_of_${folder}}")
    endif()
    set_source_files_properties("${source}" PROPERTIES UNITY_GROUP ${unit})
  endforeach()
endfunction()

# Compiles the sources that are being edited one by one, which takes seconds instead of a minute.
# scripts/build/edited-sources.sh writes the list. Call this after the tests have been added.
function(jindou_edited_sources_alone)
  set(list "${CMAKE_BINARY_DIR}/edited-sources")
  if(NOT EXISTS "${list}")
    return()
  endif()
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${list}")
  file(STRINGS "${list}" sources)
  foreach(source IN LISTS sources)
    set_source_files_properties("${PROJECT_SOURCE_DIR}/${source}" DIRECTORY . tests
                                PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  endforeach()
endfunction()
