# Writes the scenarios of ${FOLDER} as C++ to ${OUT}, in the order of their names.
file(GLOB files ${FOLDER}/*.scenario)
list(SORT files)
set(rows "")
foreach(file IN LISTS files)
  get_filename_component(name ${file} NAME_WE)
  file(READ ${file} text)
  string(APPEND rows "    {\"${name}\", R\"=(${text})=\"},\n")
endforeach()
file(WRITE ${OUT} "#include \"app/addons/own_raft/core_check/behaviour.h\"

namespace core_check {
namespace {
constexpr File kFiles[] = {
${rows}};
}
std::span<const File> files() { return kFiles; }
}  // namespace core_check
")
