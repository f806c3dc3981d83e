# What `cmake --install` puts below its prefix, and the Debian package of the same
# (scripts/release/deb.sh).
set(debian "${PROJECT_SOURCE_DIR}/configs/debian")
get_directory_property(programs BUILDSYSTEM_TARGETS)
list(FILTER programs INCLUDE REGEX "^jindou-(node|client|shell|bench|move)$")
add_custom_target(programs DEPENDS ${programs})
cmake_host_system_information(RESULT cores QUERY NUMBER_OF_LOGICAL_CORES)
# An installation first builds what is out of date. That build may run CMake again
# and rewrite the install rules. The installation then continues with the new rules.
install(
  CODE "set(jindou_source \"${PROJECT_SOURCE_DIR}\")
        set(jindou_build \"${CMAKE_BINARY_DIR}\")
        set(jindou_programs ${programs})
        set(jindou_emulator \"${CMAKE_CROSSCOMPILING_EMULATOR}\")
        set(jindou_version ${PROJECT_VERSION})
        file(SHA1 \"\${CMAKE_CURRENT_LIST_FILE}\" rules_before)
        execute_process(
          COMMAND \"${CMAKE_COMMAND}\" --build \"\${jindou_build}\" --target programs
                  --parallel ${cores} COMMAND_ERROR_IS_FATAL ANY)
        file(SHA1 \"\${CMAKE_CURRENT_LIST_FILE}\" rules_after)
        if(NOT rules_after STREQUAL rules_before)
          include(\"\${CMAKE_CURRENT_LIST_FILE}\")
          return()
        endif()")
install(TARGETS ${programs} RUNTIME DESTINATION bin)
install(SCRIPT cmake/install.cmake)
install(FILES configs/node.conf configs/alerts.rules.yml configs/grafana.json
        DESTINATION share/doc/jindou)
install(FILES configs/single.conf configs/cluster-1.conf configs/cluster-2.conf
              configs/cluster-3.conf DESTINATION share/doc/jindou/examples)
install(FILES LICENSE DESTINATION share/doc/jindou RENAME copyright)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME jindou)
set(CPACK_PACKAGE_VENDOR "the jindou project")
set(CPACK_PACKAGE_CONTACT "the jindou project <root@localhost>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "instant-messaging server made of actors")
set(CPACK_PACKAGE_DESCRIPTION
    "Serves clients and back ends of WuKongIM v2 and v3. Every acknowledged message is on disk."
)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_OUTPUT_FILE_PREFIX "${CMAKE_BINARY_DIR}")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "adduser, init-system-helpers")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS ca-certificates) # webhooks over HTTPS
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA
    "${debian}/conffiles;${debian}/postinst;${debian}/prerm;${debian}/postrm")
include(CPack)
