# The part of `cmake --install` that needs the prefix or the finished programs.
# package.cmake sets jindou_source, jindou_build, jindou_programs, jindou_emulator, jindou_version.
cmake_policy(VERSION 4.4)
get_filename_component(prefix "${CMAKE_INSTALL_PREFIX}/" ABSOLUTE)
set(made "${jindou_build}/install")
file(REMOVE_RECURSE "${made}")

# -- unit and configuration ----------------------------------------------------

set(root "${prefix}")
if(prefix STREQUAL /usr) # its /etc and /lib are not below it
  set(root "")
endif()
foreach(name jindou-node.service node.conf)
  file(READ "${jindou_source}/configs/debian/${name}" text)
  string(REPLACE /usr/ "${prefix}/" text "${text}")
  string(REPLACE /etc/jindou/ "${root}/etc/jindou/" text "${text}")
  file(WRITE "${made}/${name}" "${text}")
endforeach()
file(INSTALL "${made}/jindou-node.service" DESTINATION "${root}/lib/systemd/system")
if(NOT EXISTS "$ENV{DESTDIR}${root}/etc/jindou/node.conf") # else the operator's
  file(INSTALL "${made}/node.conf" DESTINATION "${root}/etc/jindou")
endif()
file(WRITE "${made}/jindou.conf" "u jindou - \"jindou server\" /var/lib/jindou\n")
file(INSTALL "${made}/jindou.conf" DESTINATION "${prefix}/lib/sysusers.d")

# -- web pages: scripts/release/deb.sh has already failed if they cannot be built ------

function(install_web_pages name title)
  set(folder "${jindou_build}/share/jindou/${name}")
  execute_process(COMMAND "${jindou_source}/scripts/build-${name}.sh" "${folder}"
                  RESULT_VARIABLE failed)
  if(failed)
    message(WARNING "cannot build the ${title}, so it is not installed. "
                    "It needs npm (scripts/install.sh console) and its registry.")
    return()
  endif()
  file(INSTALL "${folder}" DESTINATION "${prefix}/share/jindou")
  # The bundle starts with a comment that holds the licences of its libraries.
  file(READ "${folder}/app.js" text LIMIT 65536)
  string(FIND "${text}" "*/" end)
  if(NOT text MATCHES "^/\\*! " OR end LESS 0)
    message(FATAL_ERROR "${folder}/app.js does not start with the licence notices")
  endif()
  math(EXPR length "${end} - 4")
  string(SUBSTRING "${text}" 4 ${length} text)
  file(WRITE "${made}/copyright.${name}" "The ${title} contains these libraries.\n\n${text}")
  file(INSTALL "${made}/copyright.${name}" DESTINATION "${prefix}/share/doc/jindou")
endfunction()

install_web_pages(console "web console")
install_web_pages(demo "chat page")

# -- the npm packages and the Python wheel: scripts/release/deb.sh has built them too --

set(folder "${jindou_build}/share/jindou/libraries")
execute_process(COMMAND "${jindou_source}/scripts/build/build-libraries.sh" "${folder}"
                OUTPUT_QUIET RESULT_VARIABLE failed)
if(failed)
  message(WARNING "cannot build the libraries, so they are not installed. They need "
                  "npm and flit (scripts/install.sh libraries), and npm's registry.")
else()
  file(INSTALL "${folder}" DESTINATION "${prefix}/share/jindou")
endif()

# -- man pages: what the programs say of themselves ----------------------------

function(output_of program flag)
  execute_process(COMMAND ${jindou_emulator} "${jindou_build}/bin/${program}" ${flag}
                  OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
  set(text "${text}" PARENT_SCOPE)
endfunction()

# Makes a page of `text`, line by line as it is.
function(lay_out name section about)
  string(REPLACE "\\" "\\e" text "${text}")
  string(REPLACE "-" "\\-" text "${text}")
  string(REPLACE "'" "\\(aq" text "${text}")
  string(REPLACE "\n." "\n\\&." text "${text}")
  string(REGEX REPLACE "\n; ([^\n]*)\n(\\[[^\n]*)" "\n.SS \\2\n.nf\n; \\1" text "${text}")
  string(TOUPPER ${name} title)
  set(text ".TH ${title} ${section} \"\" \"jindou ${jindou_version}\"
.SH NAME\n${name} \\- ${about}\n.SH DESCRIPTION\n.nf\n${text}.fi
.SH SEE ALSO\njindou.conf(5), jindou\\-shell(1), ${prefix}/share/doc/jindou\n"
      PARENT_SCOPE)
endfunction()

macro(install_page name section)
  file(WRITE "${made}/${name}.${section}" "${text}")
  execute_process(COMMAND gzip -9n "${made}/${name}.${section}" COMMAND_ERROR_IS_FATAL ANY)
  file(INSTALL "${made}/${name}.${section}.gz"
       DESTINATION "${prefix}/share/man/man${section}")
endmacro()

set(about_jindou-node "instant-messaging server")
set(about_jindou-client "sends and receives instant messages")
set(about_jindou-bench "loads an instant-messaging server and measures it")
set(about_jindou-move "copies the data of WuKongIM v2, or a file of history, into a node")
foreach(program ${jindou_programs})
  if(program STREQUAL jindou-shell)
    output_of(${program} --man-page)
  else()
    output_of(${program} --help)
    string(REPLACE "${jindou_build}/bin/" "" text "${text}")
    lay_out(${program} 1 "${about_${program}}")
  endif()
  install_page(${program} 1)
endforeach()
output_of(jindou-node --manual)
lay_out(jindou.conf 5 "the options in ${root}/etc/jindou/node.conf")
install_page(jindou.conf 5)

# -- documents, and all that they link to; a dead link ends the installation ---

# Appends the files of a folder to `pages`. Running an example or a set-up leaves
# builds, data and secrets in its folder, and those must not enter a package.
function(add_folder folder)
  file(GLOB_RECURSE files RELATIVE "${jindou_source}" "${jindou_source}/${folder}/*")
  list(FILTER files EXCLUDE REGEX "/(node_modules|build|data|local|__pycache__|\\.[^/]+)/")
  list(FILTER files EXCLUDE REGEX "/\\.env|\\.(secret|token|key|pem)$")
  list(FILTER files EXCLUDE REGEX "^examples/expo/(android|dist|ios)/|^configs/src/")
  set(pages ${pages} ${files} PARENT_SCOPE)
endfunction()

# The files keep their paths, so the examples and the set-ups work without a clone.
file(GLOB pages RELATIVE "${jindou_source}" "${jindou_source}/README*.md"
     "${jindou_source}/configs/*/local/.gitignore")
list(APPEND pages CHANGELOG.md Dockerfile .dockerignore docs examples configs)
set(seen "")
while(pages)
  list(POP_FRONT pages page)
  if(page IN_LIST seen)
    continue()
  endif()
  list(APPEND seen "${page}")
  if(NOT EXISTS "${jindou_source}/${page}")
    message(FATAL_ERROR "a document links to ${page}, which does not exist")
  endif()
  if(IS_DIRECTORY "${jindou_source}/${page}")
    add_folder("${page}")
    continue()
  endif()
  file(READ "${jindou_source}/${page}" start LIMIT 2 HEX)
  set(type FILE)
  if(start STREQUAL 2321) # "#!"
    set(type PROGRAM)
  endif()
  cmake_path(GET page PARENT_PATH folder)
  file(INSTALL "${jindou_source}/${page}" TYPE ${type}
       DESTINATION "${prefix}/share/doc/jindou/${folder}")
  if(NOT page MATCHES "\\.md$")
    continue()
  endif()
  file(READ "${jindou_source}/${page}" text)
  string(REGEX REPLACE "`[^`\n]*`" "" text "${text}")
  string(REPLACE "](" "<link>" text "${text}") # a bracket would break the list
  string(REGEX MATCHALL "<link>[-A-Za-z0-9_./]+[#)]" links "${text}")
  foreach(link ${links})
    string(REGEX REPLACE "^<link>|/?.$" "" link "${link}")
    cmake_path(SET link NORMALIZE "./${folder}/${link}")
    list(APPEND pages "${link}")
  endforeach()
endwhile()
