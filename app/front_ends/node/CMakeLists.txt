# The command line for Node.js. package.py puts it into the npm package, beside the scripts of lib.
add_executable(raftarium_node EXCLUDE_FROM_ALL desktop_only.cc main.cc system.cc window.cc)
target_link_libraries(raftarium_node PRIVATE raftarium_cli lesson progress raftarium::stb raftarium_warnings)
target_link_options(raftarium_node PRIVATE -O3 -Wl,--wrap=flock
  -sMODULARIZE=1 -sEXPORT_NAME=makeProgram -sENVIRONMENT=node -sNODERAWFS=1 -sNODEJS_CATCH_EXIT=0 -sNODEJS_CATCH_REJECTION=0
  -sALLOW_MEMORY_GROWTH=1 -sINITIAL_MEMORY=64MB -sMAXIMUM_MEMORY=4GB -sTOTAL_STACK=8MB
  -sEXPORTED_RUNTIME_METHODS=FS,ENV,callMain -sINVOKE_RUN=0 -sEXIT_RUNTIME=1 -sDYNAMIC_EXECUTION=0)
