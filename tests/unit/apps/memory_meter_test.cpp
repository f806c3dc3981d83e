#include "apps/node/start/memory_meter.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <unistd.h>

namespace jindou::app {

TEST(memory_meter_test, counts_anonymous_pages_and_socket_buffers) {
  const test::temp_folder folder;
  std::ofstream{folder / "statm"} << "9000 500 200 10 0 800 0\n";
  std::ofstream{folder / "memory.stat"} << "anon 1\nfile 2\nsock 70\nshmem 3\n";
  const std::uint64_t anonymous = 300 * ::sysconf(_SC_PAGESIZE);
  EXPECT_EQ(unreclaimable_bytes(folder / "statm", ""), anonymous);
  EXPECT_EQ(unreclaimable_bytes(folder / "statm", folder.path()),
            anonymous + 70);
}

} // namespace jindou::app
