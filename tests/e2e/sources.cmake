set(sources support/node_process.cpp clients/raw_client_test.cpp tools/bench_test.cpp
            operation/service_notice_test.cpp)
