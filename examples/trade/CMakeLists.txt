cmake_minimum_required(VERSION 4.4)
project(trade LANGUAGES CXX)

find_package(Lockstep REQUIRED)
add_executable(trade trade.cc)
target_link_libraries(trade PRIVATE Lockstep::Client)
