# Linked by every test that breaks a store.
set(sources memory_tables.cpp sim_disk.cpp sim_vfs.cpp state_store.cpp
            ../crash/ledger.cpp
            ../contract/fault_campaign.cpp ../contract/group_store.cpp
            ../contract/power_campaign.cpp ../contract/same_state.cpp)
