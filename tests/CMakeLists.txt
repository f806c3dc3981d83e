# A program per room mirrors the rooms; see tests/README.md.
jindou_test(messages unit/messages MAY_USE jindou_messages
            jindou_app_vectors LABELS unit)
jindou_test_support(stores support MAY_USE jindou_storage)
jindou_test(storage unit/storage LONG MAY_USE jindou_test_stores LABELS unit)
jindou_test(contract contract LONG MAY_USE jindou_test_stores LABELS unit)
# A program of its own, because its test tables become a part of every store.
jindou_test(tables unit/tables MAY_USE jindou_test_stores jindou_actors LABELS unit)
jindou_test(cluster unit/cluster MAY_USE jindou_cluster LABELS unit)
# The HTTP tests have a namespace `test` of their own, which the others must not see.
jindou_test(actors unit/actors LONG APART http MAY_USE jindou_actors LABELS unit)
jindou_test(configs unit/configs MAY_USE jindou_configs LABELS unit)
jindou_test(node unit/node MAY_USE jindou_test_stores jindou_storage jindou_cluster jindou_actors
            jindou_configs jindou_app_node LABELS unit)
jindou_test(apps unit/apps MAY_USE jindou_app_bench jindou_app_cli jindou_app_node
            jindou_app_move jindou_app_shell jindou_messages jindou_asio LABELS unit)
jindou_test(whole_cluster whole_cluster MAY_USE jindou_app_node LABELS unit)
jindou_test(
  fuzz fuzz
  MAY_USE jindou_actors jindou_app_move jindou_cluster jindou_configs jindou_test_stores
  LABELS unit)
jindou_test(mutants mutants MAY_USE jindou_test_stores LABELS unit)
jindou_test(tidy tidy LABELS tidy)
jindou_test(e2e e2e MAY_USE jindou_messages LABELS e2e)
jindou_test(crash crash MAY_USE jindou_test_stores jindou_asio LABELS e2e)

foreach(name storage contract crash)
  jindou_link_product_first(test_${name} messages storage)
endforeach()
foreach(name fuzz node whole_cluster)
  jindou_link_product_first(test_${name} messages storage cluster actors)
endforeach()

# Preloaded into nodes by tests/e2e and tests/cluster.
add_library(bad_names MODULE e2e/preload/bad_names.cpp)
add_library(failing_disk MODULE e2e/preload/failing_disk.cpp)
add_library(bad_machine MODULE cluster/preload/bad_machine.cpp)
add_library(slow_disk MODULE e2e/preload/slow_disk.cpp)
add_library(slow_cores MODULE e2e/preload/slow_cores.cpp)
add_library(random_pauses MODULE e2e/preload/random_pauses.cpp)
foreach(preload bad_names failing_disk bad_machine slow_disk slow_cores random_pauses)
  # Not instrumented, because a sanitizer calls them while it starts.
  target_compile_options(${preload} PRIVATE -Wall -Wextra -Wpedantic -Werror
                                            -fno-sanitize=all)
  target_link_libraries(${preload} PRIVATE ${CMAKE_DL_LIBS})
  set_target_properties(${preload} PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY
                                              "${CMAKE_BINARY_DIR}/tests")
endforeach()

# The shipped program on the shipped vectors.
add_test(NAME vectors COMMAND jindou-vectors
         ${PROJECT_SOURCE_DIR}/tests/golden/golden-vectors.json)
set_tests_properties(vectors PROPERTIES LABELS unit)

# Broken on purpose: the campaigns of tests/contract must notice.
jindou_mutant_room(storage)
target_sources(test_mutants PRIVATE $<TARGET_OBJECTS:jindou_storage_mutant>
                                    ../actors/pools/channel/view_reader.cpp)

# The crash campaign, and the program in which it must find the faults.
jindou_mutant(jindou-node-mutant jindou-node storage)
add_dependencies(test_crash jindou-node jindou-node-mutant)

# A node whose services throw when an end-to-end test asks for it. Its two sources replace their
# copies in the library.
add_executable(failing_services ../apps/node/main.cpp ../actors/services/supervision/service_actor.cpp
                                ../actors/services/supervision/service_host.cpp)
target_compile_definitions(failing_services PRIVATE JINDOU_MUTANTS)
target_link_libraries(failing_services PRIVATE jindou_app_node)
target_link_options(failing_services PRIVATE -Wl,--allow-multiple-definition)
set_target_properties(failing_services PROPERTIES EXPORT_COMPILE_COMMANDS OFF
                                                  RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")

# The room cluster with its mutants, in two parts. The simulation spends its time
# in the pure one; the other has the actors and sockets.
function(jindou_mutant_objects name room)
  add_library(jindou_${name}_mutant OBJECT EXCLUDE_FROM_ALL ${ARGN})
  target_compile_definitions(jindou_${name}_mutant PRIVATE JINDOU_MUTANTS)
  target_link_libraries(jindou_${name}_mutant PRIVATE jindou_${room})
  set_target_properties(jindou_${name}_mutant PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
endfunction()
jindou_sources_of(cluster)
set(pure ${sources})
list(FILTER pure EXCLUDE REGEX "/(basp/.*|raft_host|host_log|[a-z]+_port)[.]cpp$")
list(REMOVE_ITEM sources ${pure})
jindou_mutant_objects(cluster_pure messages ${pure})
jindou_mutant_objects(cluster_actors cluster ${sources})
jindou_reads_ahead(jindou_cluster_actors_mutant test_headers)
target_sources(jindou-node-mutant PRIVATE $<TARGET_OBJECTS:jindou_cluster_pure_mutant>
                                          $<TARGET_OBJECTS:jindou_cluster_actors_mutant>)

set(pure presence_feed.cpp presence_state.cpp presence_update.cpp remote_rows.cpp)
list(TRANSFORM pure PREPEND ../actors/sessions/presence/)
jindou_mutant_objects(presence_pure messages ${pure})
jindou_test(simulation simulation OPTIMISED MAY_USE jindou_test_stores LABELS unit)
target_compile_definitions(test_simulation PRIVATE JINDOU_MUTANTS)
# The store last: of an inline function the first copy counts, an optimised one.
foreach(part cluster_pure presence_pure storage)
  target_sources(test_simulation PRIVATE $<TARGET_OBJECTS:jindou_${part}_mutant>)
endforeach()
# The precompiled headers of the store's mutants refer to Asio.
target_link_libraries(test_simulation PRIVATE $<LINK_ONLY:jindou_asio>)

# These would spend a tenth of their time in the allocator of glibc. With jemalloc,
# whole_cluster would not give the same trace for the same seed.
foreach(name contract mutants simulation storage tables)
  jindou_use_jemalloc(test_${name})
endforeach()

# The longest tests start first, so that none runs alone at the end.
set_tests_properties(simulation whole_cluster PROPERTIES COST 2)

# The sanitizers make the simulations many times slower. Further seeds mostly repeat
# the same code, and a search for deliberate bugs checks only the tests themselves.
if(JINDOU_SANITIZE)
  set_tests_properties(
    simulation PROPERTIES ENVIRONMENT "GTEST_FILTER=-tier_?_test.*:*.detects_every_mutant_*")
  set(tiers a b)
  set(tier_seeds 100 20)
  foreach(tier seeds IN ZIP_LISTS tiers tier_seeds)
    add_test(NAME simulation.${tier} COMMAND test_simulation
                                             --gtest_filter=tier_${tier}_test.*)
    set_tests_properties(simulation.${tier} PROPERTIES LABELS unit TIMEOUT ${jindou_test_seconds}
                                                       ENVIRONMENT JINDOU_SEEDS=${seeds})
  endforeach()
  set_tests_properties(
    whole_cluster PROPERTIES ENVIRONMENT
                             "JINDOU_SEEDS=9;GTEST_FILTER=-*.detects_each_deliberate_bug*")
  set_tests_properties(crash PROPERTIES ENVIRONMENT "GTEST_FILTER=-crash_test.turns_red_*")
endif()
