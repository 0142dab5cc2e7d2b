# Inputs of a size that nobody types, within the memory of a small machine.
add_test(NAME limits.sizes
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/sizes_test.py $<TARGET_FILE:raftarium>)
