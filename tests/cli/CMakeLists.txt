foreach(name analysis class cli decisions disk exercises explain explore failed faults files fuzz halts hostile lesson lines logs older_rules outputs package
        says story swarm texts why wrong_files)
  add_test(NAME cli.${name}
    COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py
            $<TARGET_FILE:raftarium> ${PROJECT_SOURCE_DIR}/tests/scenarios
            ${PROJECT_SOURCE_DIR}/tests/hostile)
endforeach()
set_tests_properties(cli.texts PROPERTIES ENVIRONMENT INSTALLED_PAGE=${CMAKE_INSTALL_FULL_DATADIR}/raftarium/raftarium.html)
add_test(NAME cli.golden
  COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/scripts/checks/golden --binary $<TARGET_FILE:raftarium>)
# A few of the deaths of scripts/checks/kill-files, which tries as many as one likes.
add_test(NAME cli.kill_files
  COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/scripts/checks/kill-files 2
          --binary $<TARGET_FILE:raftarium>)
add_test(NAME cli.kill_runs
  COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/scripts/checks/kill-runs 6
          --binary $<TARGET_FILE:raftarium>)
quick(cli.cli cli.disk cli.explain cli.golden cli.hostile cli.lesson cli.why)
