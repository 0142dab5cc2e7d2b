# raftarium_embed(OUT.cc HEADER header FUNCTION space::name FOLDER folder FILES name...): writes text files into a source file of the
# current build folder. It defines `std::span<const files::Embedded> space::name()`, which the header declares.
if(NOT CMAKE_SCRIPT_MODE_FILE)
  function(raftarium_embed out)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "HEADER;FUNCTION;FOLDER" "FILES")
    list(TRANSFORM arg_FILES PREPEND ${arg_FOLDER}/ OUTPUT_VARIABLE paths)
    add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/${out}
      COMMAND ${CMAKE_COMMAND} -DOUT=${CMAKE_CURRENT_BINARY_DIR}/${out} -DHEADER=${arg_HEADER} -DFUNCTION=${arg_FUNCTION}
              -DFOLDER=${arg_FOLDER} "-DFILES=${arg_FILES}" -P ${CMAKE_CURRENT_FUNCTION_LIST_FILE}
      DEPENDS ${paths} ${CMAKE_CURRENT_FUNCTION_LIST_FILE} VERBATIM)
  endfunction()
  return()
endif()

# With the suffix sv, a text brings its length. clang stops counting the characters of a constant after a fixed number of steps.
set(rows "")
foreach(name IN LISTS FILES)
  file(READ ${FOLDER}/${name} text)
  string(APPEND rows "      {\"${name}\", R\"embedded(${text})embedded\"sv},\n")
endforeach()
file(WRITE ${OUT} "// Made by cmake/embed.cmake.
#include \"${HEADER}\"

std::span<const files::Embedded> ${FUNCTION}() {
  using std::string_view_literals::operator\"\"sv;
  static constexpr ::files::Embedded kAll[] = {
${rows}  };
  return kAll;
}
")
