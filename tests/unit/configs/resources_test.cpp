#include "configs/src/options.hpp"
#include "configs/src/resources.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace jindou::configs {

namespace {

class resources_test : public testing::Test {
protected:
  static constexpr std::uint64_t machine_bytes = 64ULL << 30;

  void write(const std::string& name, const std::string& text) const {
    const std::filesystem::path path = root / ("sys/fs/cgroup/" + name);
    std::filesystem::create_directories(path.parent_path());
    std::ofstream{path} << text << '\n';
  }

  resources found_in(const std::string& groups) const {
    std::filesystem::create_directories(root / "proc/self");
    std::ofstream{root / "proc/self/cgroup"} << groups;
    return within_cgroups({16, machine_bytes}, root.path());
  }

  test::temp_folder root;
};

} // namespace

TEST_F(resources_test, takes_the_lowest_limit_of_a_group_and_its_parents) {
  write("pod/cpu.max", "250000 100000");
  write("pod/memory.max", "268435456");
  write("pod/a:b/cpu.max", "max 100000");
  write("pod/a:b/memory.max", "536870912");
  write("other/memory.max", "1000");
  auto x = found_in("0::/pod/a:b\n");
  EXPECT_EQ(x.cores, 3U);
  EXPECT_EQ(x.memory_bytes, 256U << 20);
  EXPECT_EQ(x.memory_group, root / "sys/fs/cgroup/pod");
}

TEST_F(resources_test, finds_the_group_of_a_container_at_the_mount_point) {
  write("cpu.max", "10000 100000");
  write("memory.max", "268435456");
  auto x = found_in("0::/\n");
  EXPECT_EQ(x.cores, 1U);
  EXPECT_EQ(x.memory_bytes, 256U << 20);
}

TEST_F(resources_test, ignored_memory_high) {
  write("memory.max", "536870912");
  write("memory.high", "268435456");
  EXPECT_EQ(found_in("0::/\n").memory_bytes, 256U << 20);
  write("memory.high", "max");
  EXPECT_EQ(found_in("0::/\n").memory_bytes, 512U << 20);
}

TEST_F(resources_test, reads_cgroups_of_version_1) {
  write("cpu,cpuacct/cpu.cfs_quota_us", "200000");
  write("cpu,cpuacct/cpu.cfs_period_us", "100000");
  write("memory/memory.limit_in_bytes", "9223372036854771712");
  write("memory/docker/memory.limit_in_bytes", "268435456");
  auto x = found_in("4:memory:/docker/x\n3:cpu,cpuacct:/docker/x\n0::/\n");
  EXPECT_EQ(x.cores, 2U);
  EXPECT_EQ(x.memory_bytes, 256U << 20);
}

TEST_F(resources_test, ignores_limits_that_are_absent_invalid_or_too_high) {
  write("cpu.max", "6400000 100000");
  write("memory.max", "max");
  write("a/cpu.max", "100000 0");
  write("a/cpu.cfs_quota_us", "-1");
  write("a/memory.max", "99999999999999999999999");
  auto x = found_in("0::/a\nrubbish");
  EXPECT_EQ(x.cores, 16U);
  EXPECT_EQ(x.memory_bytes, machine_bytes);
  EXPECT_EQ(x.memory_group, "");
}

TEST_F(resources_test, lowers_only_defaults_and_only_in_little_memory) {
  options given;
  EXPECT_TRUE(fitted_to_memory(given, 12ULL << 30) == given);
  given.storage.cache_kib = 100'000;
  const options x{fitted_to_memory(given, 256 << 20), {}};
  EXPECT_EQ(x.storage.cache_kib, 100'000U);
  EXPECT_EQ(x.storage.dedupe_records, 32'768U);
  EXPECT_EQ(x.gateway.recv_bytes_max, 32U << 20);
  EXPECT_EQ(x.http.body_bytes_max, 4U << 20);
  EXPECT_LT(x.inspection.user_history_bytes_max, 3U << 20);
  EXPECT_TRUE(validate(x));
}

TEST(machine_defaults_test, lets_three_large_servers_take_a_million_clients) {
  options given;
  const auto x = fitted_to_memory(given, 62'000'000'000);
  EXPECT_GT(x.gateway.connections_max, 1'000'000U / 3);
  EXPECT_EQ(x.client_api.connections_max, x.gateway.connections_max / 10);
  EXPECT_EQ(x.client_api.watches_max, x.gateway.connections_max * 10);
  EXPECT_TRUE(validate(options{fitted_to_memory(given, 1ULL << 50), {}}));
  given.given.insert("gateway.connections-max");
  EXPECT_EQ(fitted_to_memory(given, 1ULL << 40).gateway.connections_max,
            100'000U);
}

TEST(machine_defaults_test, gives_the_sockets_half_of_the_cores) {
  const auto chosen = [](std::size_t cores, std::uint64_t mib) {
    return io_threads({}, cores, mib << 20);
  };
  EXPECT_EQ(chosen(1, 4'096), 1U);
  EXPECT_EQ(chosen(3, 4'096), 1U);
  EXPECT_EQ(chosen(4, 4'096), 2U);
  EXPECT_EQ(chosen(256, 65'536), 8U);
  EXPECT_EQ(chosen(32, 512), 2U) << "a small container on a large machine";
  EXPECT_EQ(chosen(32, 64), 1U);
}

TEST(machine_defaults_test, keeps_the_io_threads_that_are_set) {
  option_values x;
  for (const std::size_t given : {1, 20}) {
    x.gateway.io_threads = given;
    EXPECT_EQ(io_threads(x.gateway, 32, 1 << 30), given);
    EXPECT_EQ(io_threads(x.gateway, 1, 64 << 20), given);
  }
}

TEST(machine_defaults_test, lets_the_state_caches_follow_the_memory) {
  const auto mib_for
    = [](std::uint64_t mib) { return state_cache_bytes(mib << 20) >> 20; };
  EXPECT_EQ(mib_for(384), 16U);
  EXPECT_EQ(mib_for(1'536), 64U);
  EXPECT_EQ(mib_for(4'096), 64U);
  EXPECT_EQ(mib_for(16'384), 256U);
  EXPECT_EQ(mib_for(1'048'576), 1'024U);
}

} // namespace jindou::configs
