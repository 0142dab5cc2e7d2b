raftarium_extend(raftarium_cli commands.cc)
raftarium_extend(ui actions.cc)
