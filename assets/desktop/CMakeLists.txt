# What a desktop wants of a program: `cmake --install`, and the package by `cpack` (scripts/package).
include(GNUInstallDirs)
set(share ${CMAKE_INSTALL_DATADIR})
set(made ${CMAKE_CURRENT_BINARY_DIR}/made)

install(TARGETS raftarium)
# Made when installing, so that nobody waits for it when building.
install(CODE "
  execute_process(COMMAND \"${Python3_EXECUTABLE}\" \"${PROJECT_SOURCE_DIR}/scripts/tools/desktop-files\"
                          \"$<TARGET_FILE:raftarium>\" \"${made}\" COMMAND_ERROR_IS_FATAL ANY)")
install(DIRECTORY ${made}/icons/ DESTINATION ${share}/icons/hicolor)
install(FILES ${made}/raftarium.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES ${made}/raftarium DESTINATION ${share}/bash-completion/completions)
install(FILES ${made}/_raftarium DESTINATION ${share}/zsh/vendor-completions)
install(FILES ${made}/copyright DESTINATION ${share}/doc/raftarium)
install(FILES raftarium.svg DESTINATION ${share}/icons/hicolor/scalable/apps)
install(FILES raftarium.desktop DESTINATION ${share}/applications)
install(FILES raftarium.xml DESTINATION ${share}/mime/packages)
install(FILES raftarium.metainfo.xml DESTINATION ${share}/metainfo
        RENAME org.raftarium.Raftarium.metainfo.xml)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/lessons ${PROJECT_SOURCE_DIR}/assets/puzzles DESTINATION ${share}/raftarium
        FILES_MATCHING PATTERN "*.md" PATTERN "*.png" PATTERN "*.playlist")
install(DIRECTORY ${PROJECT_SOURCE_DIR}/assets/ ${PROJECT_SOURCE_DIR}/tests/scenarios/
        DESTINATION ${share}/raftarium/examples FILES_MATCHING
        PATTERN "*.scenario" PATTERN "*.jsonl" PATTERN "*.go" PATTERN "*.py" PATTERN desktop EXCLUDE PATTERN puzzles EXCLUDE
        PATTERN library EXCLUDE PATTERN commands EXCLUDE
        PATTERN predicates EXCLUDE PATTERN seeds EXCLUDE PATTERN mended EXCLUDE PATTERN setup.sh PATTERN run_autograder)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs/ DESTINATION ${share}/doc/raftarium
        FILES_MATCHING PATTERN "*.md" PATTERN "*.png")
# If scripts/web has made it: `export --app` puts runs into it.
install(FILES ${PROJECT_SOURCE_DIR}/build/web/raftarium.html DESTINATION ${share}/raftarium OPTIONAL)
install(FILES ${PROJECT_SOURCE_DIR}/CHANGELOG.md DESTINATION ${share}/doc/raftarium)
install(FILES ${made}/changelog.gz DESTINATION ${share}/doc/raftarium OPTIONAL)  # of a package
